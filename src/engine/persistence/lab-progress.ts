import type { Mark, Marks } from './marks';
import type { LabState, StoredData, WorldStore } from './world-store';

const keyOf = (lab: string | null): `lab/${string}` => `lab/${lab ?? ''}`;

/** The work in labs that aren't open now, and the marks of all. In memory first: not every browser keeps something. */
export class LabProgress {
  #marks: Marks = {};
  #marksRead = false;
  readonly #away = new Map<string | null, LabState>();
  /** What the store doesn't have yet. It goes there with the world that takes its place, all or nothing. */
  readonly #unwritten = new Map<`lab/${string}`, LabState>();
  readonly #store: WorldStore;
  readonly #mayWrite: () => boolean;

  constructor(store: WorldStore, mayWrite: () => boolean) {
    this.#store = store;
    this.#mayWrite = mayWrite;
  }

  get marks(): Marks {
    return this.#marks;
  }

  async readMarks(): Promise<void> {
    this.#marks = { ...this.#marks, ...(await this.#store.read('marks')) };
    this.#marksRead = true;
  }

  /** Gives whether that is news. */
  mark(lab: string, now: Mark): boolean {
    const before = this.#marks[lab];
    const mark = {
      ...now,
      done: now.done || before?.done === true,
      examPassed: now.examPassed || before?.examPassed === true,
    };
    if (JSON.stringify(before) === JSON.stringify(mark)) return false;
    this.#marks = { ...this.#marks, [lab]: mark };
    // What fails now is written with the next world; the saver tells of a store that can't be written.
    if (this.#marksRead && this.#mayWrite()) void this.#store.write({ marks: this.#marks }).catch(() => {});
    return true;
  }

  putAway(lab: string | null, work: LabState): void {
    this.#away.set(lab, work);
    this.#unwritten.set(keyOf(lab), work);
  }

  get unwritten(): Partial<StoredData> {
    return { ...Object.fromEntries(this.#unwritten), ...(this.#marksRead && { marks: this.#marks }) };
  }

  written(values: Partial<StoredData>): void {
    for (const [key, work] of this.#unwritten) if (values[key] === work) this.#unwritten.delete(key);
  }

  /** Gives up what was put away here, so that what another tab has written is found. */
  takeAll(): Map<string | null, LabState> {
    const all = new Map(this.#away);
    this.#away.clear();
    this.#unwritten.clear();
    return all;
  }

  /** The work in a lab; null when there is none. It stays where it is until it is put away again. */
  async find(lab: string | null): Promise<LabState | null> {
    const here = this.#away.get(lab);
    if (here) return here;
    try {
      return await this.#store.read(keyOf(lab));
    } catch (error) {
      // No storage in this browser: the saver says so.
      if (error instanceof DOMException) return null;
      throw error;
    }
  }
}
