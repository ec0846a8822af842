import { ANSWER_KEY, TASK_KEY } from '../../drills/lab-files';
import { withoutAppendix } from '../../drills/tasks/appendix-headings';
import { Catalogue, type LabSource, type LoadedLab } from '../../lab/catalogue';
import type { LabFiles } from '../../lab/format/files';
import type { Lab } from '../../lab/format/model';
import { countedTrials } from '../../lab/grading/counted-trials';
import type { LabDisplay } from '../../lab/grading/display';
import { gradeQuickly, latchedGoalsMet, probeLatchedGoals } from '../../lab/grading/goals';
import { stagedTiles } from '../../views/tiles/staged-tiles';
import type { LabPort, LabRegistryPort, LabSummary, SittingTerms } from '../ports';

/** All labs that an engine can open: the built-in ones, followed by the imported ones. */
export class LabRegistry implements LabRegistryPort {
  readonly catalogue: Catalogue;
  readonly #listed: { labs: readonly LabSummary[] };
  readonly #imported = new Map<string, () => Promise<LabFiles>>();

  constructor(listed: { labs: readonly LabSummary[] }, { read, ...prebuilt }: Omit<LabSource, 'labs'>) {
    this.#listed = listed;
    this.catalogue = new Catalogue({
      get labs() {
        return listed.labs;
      },
      read: (id) => this.#imported.get(id)?.() ?? read(id),
      ...prebuilt,
    });
  }

  async load(id: string): Promise<LabPort> {
    return portOf(await this.catalogue.load(id));
  }

  async add(files: LabFiles, sitting?: SittingTerms): Promise<LabSummary> {
    const { labKey, readLab } = await import('../../lab/format/read-lab');
    const lab = readLab(sitting?.key ?? labKey(files), files);
    const { id, title, duration, difficulty, subject, world, tools = sitting?.tools } = lab;
    const { labRevision, startPrint } = await import('../../lab/format/revision');
    const origin = { revision: labRevision(files), setup: startPrint(files), ...(sitting && { seed: sitting.seed }) };
    const hasTasks = TASK_KEY in files;
    const summary = { id, title, duration, difficulty, subject, world, prepared: true, tools, hasTasks, origin };
    this.list(summary, async () => files);
    return summary;
  }

  list(summary: LabSummary, read: () => Promise<LabFiles>): void {
    if (!this.#imported.has(summary.id)) this.#listed.labs = [...this.#listed.labs, summary];
    this.#imported.set(summary.id, read);
  }

  remove(id: string): void {
    if (this.#imported.delete(id)) this.#listed.labs = this.#listed.labs.filter((lab) => lab.id !== id);
    this.catalogue.evict(id);
  }
}

const displays = new WeakMap<Lab, LabDisplay>();

/** Cached per lab, so that view diffs can skip it by identity. */
function displayOf(lab: Lab): LabDisplay {
  const sheet = displays.get(lab) ?? {
    goals: lab.goals.map(({ checks, settling: _settling, ...shown }) => {
      const [puzzle] = checks.flatMap(({ behaviour }) => behaviour?.brokenBy ?? []);
      const isInvariant = checks.some(({ invariant }) => invariant !== undefined);
      return {
        ...shown,
        ...(puzzle && { puzzle: { text: puzzle.text, faults: puzzle.faults } }),
        ...(isInvariant && { isInvariant }),
      };
    }),
    trials: countedTrials(lab),
    passMark: lab.passMark,
    topics: lab.topics,
    gradeAfterRestart: lab.gradeAfterRestart,
    hasChallenge: lab.challenge !== null,
    downloads: lab.handouts.flatMap(({ from, machine }) => (machine === undefined ? from : [])),
    ...(ANSWER_KEY in lab.files && { isDrill: true }),
    ...(TASK_KEY in lab.files && { hasTasks: true, requests: withoutAppendix(lab.files['en.md'] ?? '') }),
    findsCauses: lab.findsCauses,
    without: { hints: !lab.hasHints && !lab.findsCauses, exam: lab.exam.length === 0 },
  };
  displays.set(lab, sheet);
  return sheet;
}

/** Adapts a loaded lab to the engine's interface. */
export function portOf(loaded: LoadedLab): LabPort {
  return {
    id: loaded.id,
    machines: loaded.lab.machines,
    goals: displayOf(loaded.lab).goals,
    trials: displayOf(loaded.lab).trials,
    plannedTiles: stagedTiles(loaded.lab.exam),
    passMark: loaded.lab.passMark,
    topics: loaded.lab.topics,
    display(world) {
      const { seed, answers, tries, deadline, handedIn } = world.lab ?? {};
      const lab = loaded.variantFor(world);
      return {
        ...displayOf(lab),
        machines: lab.machines,
        seed,
        answers,
        tries,
        deadline,
        isOver: handedIn !== undefined,
      };
    },
    variantFor: (world) => loaded.variantFor(world),
    handout: (world, path) => loaded.variantFor(world).handouts.find(({ from }) => from === path)?.content,
    text: (language, world, mode) => loaded.text(language, world, mode),
    start: (seed, onProgress) => loaded.start(seed, onProgress),
    grade: (world, pause) => loaded.grade(world, pause),
    gradeQuickly: (world, pause) => gradeQuickly(loaded.variantFor(world), world, pause),
    goalsMetInTime: async (world, goals, pause) =>
      (await import('../../lab/grading/comeback')).goalsMetInTime(loaded.variantFor(world), world, goals, pause),
    latchedGoalsMet: (world) => latchedGoalsMet(loaded.variantFor(world), world),
    probeLatchedGoals: (world) => probeLatchedGoals(loaded.variantFor(world), world),
    hint: (world, goal, step) => loaded.hint(world, goal, step),
    exam: (world, progress) => loaded.exam(world, progress),
  };
}
