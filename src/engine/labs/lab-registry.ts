import { Catalogue, type LoadedLab } from '../../lab/catalogue';
import type { LabFiles } from '../../lab/format/files';
import type { Lab } from '../../lab/format/model';
import { labKey, readLab } from '../../lab/format/read-lab';
import { filmTrial } from '../../lab/grading/exam';
import { glimpse } from '../../lab/grading/goals';
import type { Sheet } from '../../lab/grading/sheet';
import type { LabPort, LabRegistryPort, LabSummary } from '../ports';

/** The labs of an engine: those that are built in, and behind them the foreign ones, which it was given. */
export class LabRegistry implements LabRegistryPort {
  readonly catalogue: Catalogue;
  readonly #listed: { labs: readonly LabSummary[] };
  readonly #imported = new Map<string, () => Promise<LabFiles>>();

  constructor(listed: { labs: readonly LabSummary[] }, read: (id: string) => Promise<LabFiles>) {
    this.#listed = listed;
    this.catalogue = new Catalogue({
      get labs() {
        return listed.labs;
      },
      read: (id) => this.#imported.get(id)?.() ?? read(id),
    });
  }

  async load(id: string): Promise<LabPort> {
    return portOf(await this.catalogue.load(id));
  }

  add(files: LabFiles): LabSummary {
    const { id, title, world } = readLab(labKey(files), files);
    const summary = { id, title, world, prepared: true };
    this.list(summary, async () => files);
    return summary;
  }

  list(summary: LabSummary, read: () => Promise<LabFiles>): void {
    if (!this.#imported.has(summary.id)) this.#listed.labs = [...this.#listed.labs, summary];
    this.#imported.set(summary.id, read);
  }

  remove(id: string): void {
    if (this.#imported.delete(id)) this.#listed.labs = this.#listed.labs.filter((lab) => lab.id !== id);
    this.catalogue.forget(id);
  }
}

const sheets = new WeakMap<Lab, Sheet>();

/** The same value each time: the page is sent only what has changed. */
function sheetOf(lab: Lab): Sheet {
  const sheet = sheets.get(lab) ?? {
    goals: lab.goals.map(({ checks: _checks, settling: _settling, ...shown }) => shown),
    downloads: lab.handouts.flatMap(({ from, machine }) => (machine === undefined ? from : [])),
    without: { hints: lab.hints.length === 0, exam: lab.exam.length === 0 },
  };
  sheets.set(lab, sheet);
  return sheet;
}

/** A lab as the engine needs it. */
export function portOf(session: LoadedLab): LabPort {
  return {
    id: session.id,
    machines: session.lab.machines,
    goals: sheetOf(session.lab).goals,
    sheet(world) {
      const { seed, answers, deadline, handedIn } = world.lab ?? {};
      const lab = session.in(world);
      return { ...sheetOf(lab), machines: lab.machines, seed, answers, deadline, isOver: handedIn !== undefined };
    },
    handout: (world, path) => session.in(world).handouts.find(({ from }) => from === path)?.content,
    text: (language, world) => session.text(language, world),
    start: (seed) => session.start(seed),
    judge: (world) => session.judge(world),
    glimpse: (world) => glimpse(session.in(world), world),
    hint: (world, goal, step) => session.hint(world, goal, step),
    film: (world, trial) => filmTrial(session.in(world), trial, world),
    exam: (world, progress) => session.exam(world, progress),
  };
}
