import { RECORD } from '../../../../src/classroom/grades/keys';
import type { ClassStore } from '../../../../src/classroom/server/store';
import type { Grader, Outcome } from '../../../../src/cli/grade/graders';
import { ClassGrading } from '../../../../src/cli/grade/server/class-grading';
import { classSource } from '../../../../src/cli/grade/server/class-source';
import type { JournalEntry } from '../../../../src/engine/replay/journal';
import { RELEASE } from '../../../../src/kernel/release';
import { Catalogue } from '../../../../src/lab/catalogue';
import { EXAM } from './exam-class';

const NO_LABS = new Catalogue({ labs: [], read: async () => ({}) });

/** The journal's entry after `kept` others. Command N earns N points, so a grade tells which input was graded. */
export const commandEntry = (command: number, kept: number): JournalEntry => ({
  branch: 0,
  ...(kept === 0 && { begins: { root: { start: { lab: EXAM, world: 'bare', seed: 0 } }, release: RELEASE } }),
  kept,
  input: [{ time: kept, deed: { kind: 'keys', terminal: 0, data: `earn ${command}\r` } }],
  end: { time: kept },
});

export const commandsIn = (work: unknown): number[] =>
  [...JSON.stringify(work).matchAll(/earn (\d+)/g)].map(([, command]) => Number(command));

export const pointsOf = (work: unknown): number => commandsIn(work).reduce((sum, command) => sum + command, 0);

/** The server's real grading and records, with a model in place of the simulator. */
export class ModelGrading {
  readonly #refused = new Set<number>();
  readonly #gradings = new WeakMap<ClassStore, ClassGrading>();
  readonly #grader: Grader = { grade: async ({ text }) => this.#replay(text), close: async () => {} };

  replays(work: unknown): boolean {
    return !commandsIn(work).some((command) => this.#refused.has(command));
  }

  #replay(text: string): Outcome {
    if (!this.replays(text)) return { refused: { reason: 'unverified', about: '' } };

    const score = { points: pointsOf(text), of: 10_000, passed: false };
    return {
      verified: {
        score,
        verdicts: [],
        points: {},
        examPoints: 0,
        exam: null,
        elapsed: 0,
        steps: [],
        runId: null,
        otherValues: false,
      },
    };
  }

  settle(store: ClassStore): Promise<void> {
    const grading =
      this.#gradings.get(store) ?? new ClassGrading(classSource(store), NO_LABS, () => this.#grader, { jobs: 4 });
    this.#gradings.set(store, grading);
    return grading.settle();
  }

  /** Makes the records so far an earlier release's, and this release one that refuses a command. */
  upgrade(store: ClassStore, command: number): void {
    this.#refused.add(command);
    const aged = (text: string) => text.replaceAll(RELEASE, `1.1.${command}`);

    for (const { key, value } of store.entriesAfter(0)) {
      if (!key.startsWith(RECORD) || !value) continue;
      store.saveEntry(key, '');
      store.saveEntry(aged(key), aged(value));
    }
  }
}
