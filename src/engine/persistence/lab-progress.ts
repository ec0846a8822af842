import { deepEqual } from 'fast-equals';
import { entryOf, setEntry } from '../../kernel/records';
import { bestGrade } from '../../lab/grading/grade';
import { isClusterId } from '../clusters/cluster';
import type { Mark, Marks } from './marks';
import { migrateStored, migrateTest } from './migrate-stored';
import type { LabState, StoredData, WorldStore } from './world-store';

const keyOf = (lab: string | null): `lab/${string}` => `lab/${lab ?? ''}`;

const UNMARKED: Mark = { met: 0, of: 0, done: false, examPassed: false };

/** The name under which a learner's work is kept while somebody else works in the lab. */
export const slotOf = (lab: string | null, learner: number): string => `${lab ?? ''}#${learner}`;

/**
 * The state of every lab and cluster that isn't open, and the marks of all labs. Held in memory too, since storage may be
 * unavailable.
 */
export class LabProgress {
  #marks: Marks = {};
  #marksRead = false;
  readonly #inMemory = new Map<string | null, LabState>();
  /** Not yet stored. Written in one transaction with the next current world, so that a lab switch is atomic. */
  readonly #unwritten = new Map<`lab/${string}`, LabState | null>();
  /** An exam that has ended, although the stored world may still be running it. */
  #unsavedFinish: { readonly lab: string; readonly learner: string; readonly at: number } | undefined;
  readonly #store: WorldStore;
  readonly #mayWrite: () => boolean;

  constructor(store: WorldStore, mayWrite: () => boolean) {
    this.#store = store;
    this.#mayWrite = mayWrite;
  }

  get marks(): Marks {
    return this.#marks;
  }

  /** Unlike `readMarks`, it leaves marks alone that have been read before. */
  async loadMarks(): Promise<void> {
    if (!this.#marksRead) await this.readMarks();
  }

  async readMarks(): Promise<void> {
    this.#marks = { ...this.#marks, ...(await this.#store.read('marks')) };
    this.#marksRead = true;
  }

  /** Updates a lab's mark, and returns whether it changed. */
  mark(lab: string, current: Mark): boolean {
    const before = entryOf(this.#marks, lab);
    const survived = [...new Set([...(before?.survived ?? []), ...(current.survived ?? [])])];

    return this.#set(lab, {
      ...before,
      ...current,
      done: current.done || before?.done === true,
      examPassed: current.examPassed || before?.examPassed === true,
      best: bestGrade([current.best, before?.best]),
      ...(survived.length > 0 && { survived }),
    });
  }

  amend(lab: string, change: Partial<Mark>): void {
    this.#set(lab, { ...UNMARKED, ...entryOf(this.#marks, lab), ...change });
  }

  setAttempt(lab: string, attempt: Mark['attempt']): void {
    if (attempt !== entryOf(this.#marks, lab)?.attempt) this.amend(lab, { attempt });
  }

  examEnd(lab: string, learner: string): number | undefined {
    return entryOf(entryOf(this.#marks, lab)?.examEnds ?? {}, learner);
  }

  /** Whether any learner's time in this exam lasts beyond `date`. */
  hasExamAt(lab: string, date: number): boolean {
    return Object.values(entryOf(this.#marks, lab)?.examEnds ?? {}).some((end) => end !== undefined && end > date);
  }

  setExamEnd(lab: string, learner: string, end: number | undefined): void {
    const before = entryOf(this.#marks, lab);
    if (end !== this.examEnd(lab, learner))
      this.#set(lab, { ...UNMARKED, ...before, examEnds: { ...before?.examEnds, [learner]: end } });
  }

  endExam(lab: string, learner: string, at: number): void {
    if (this.examEnd(lab, learner) === undefined) return;

    this.#unsavedFinish = { lab, learner, at };
    this.setExamEnd(lab, learner, undefined);
  }

  sittings(lab: string, learner: string): number {
    return entryOf(entryOf(this.#marks, lab)?.sittings, learner) ?? 0;
  }

  countSitting(lab: string, learner: string): void {
    this.amend(lab, {
      sittings: { ...entryOf(this.#marks, lab)?.sittings, [learner]: this.sittings(lab, learner) + 1 },
    });
  }

  /** Moves a clock and its sittings to another learner. If they have some too, those are of the same work. */
  moveExam(lab: string, from: string, to: string): void {
    const mark = entryOf(this.#marks, lab);
    const { [from]: end, ...examEnds } = mark?.examEnds ?? {};
    const { [from]: count, ...sittings } = mark?.sittings ?? {};
    if (end === undefined && count === undefined) return;

    if (end !== undefined) setEntry(examEnds, to, Math.min(end, this.examEnd(lab, to) ?? end));
    if (count !== undefined) setEntry(sittings, to, Math.max(count, this.sittings(lab, to)));
    this.amend(lab, { examEnds, sittings });
  }

  #set(lab: string, mark: Mark): boolean {
    if (deepEqual(entryOf(this.#marks, lab), mark)) return false;
    this.#marks = { ...this.#marks, [lab]: mark };
    this.#writeMarks();
    return true;
  }

  #writeMarks(): void {
    // A failed write is repeated with the next world, and Autosave reports storage errors.
    if (this.#marksRead && this.#mayWrite())
      void this.#store.write({ marks: this.#marksAheadOfWorld() }).catch(() => {});
  }

  /** A reload takes a running exam without an end for a new sitting. With an end in the past, it finishes it again. */
  #marksAheadOfWorld(): Marks {
    if (!this.#unsavedFinish) return this.#marks;

    const { lab, learner, at } = this.#unsavedFinish;
    const mark = entryOf(this.#marks, lab) ?? UNMARKED;
    const examEnds = { ...mark.examEnds, [learner]: this.examEnd(lab, learner) ?? at };
    return { ...this.#marks, [lab]: { ...mark, examEnds } };
  }

  /** Forgets that a lab was ever completed. The exams of other learners go on. */
  clearMark(lab: string): void {
    const { examEnds, sittings } = entryOf(this.#marks, lab) ?? {};
    this.#marks = Object.fromEntries(Object.entries(this.#marks).filter(([id]) => id !== lab));
    if (examEnds || sittings) this.#set(lab, { ...UNMARKED, examEnds, sittings });
  }

  /** Clears a mark for another learner. Whoever has read a debrief still knows it when they come back. */
  changeOwner(lab: string, from: number, to: number): void {
    const { gaveUp, gaveUpEarlier = [] } = entryOf(this.#marks, lab) ?? {};
    const learners = gaveUp ? [...new Set([...gaveUpEarlier, from])] : gaveUpEarlier;

    this.clearMark(lab);
    if (learners.length > 0) this.amend(lab, { gaveUpEarlier: learners, gaveUp: learners.includes(to) || undefined });
  }

  put(lab: string | null, state: LabState): void {
    this.#inMemory.set(lab, state);
    this.#unwritten.set(keyOf(lab), state);
  }

  /** Drops a lab's mark, and whatever of its state is not stored yet. */
  forget(lab: string): void {
    this.#inMemory.delete(lab);
    this.#unwritten.delete(keyOf(lab));
    this.clearMark(lab);
  }

  /** Deletes a state with the next world's write. */
  drop(id: string | null): void {
    this.#inMemory.delete(id);
    this.#unwritten.set(keyOf(id), null);
  }

  /** Deletes a state at once, since a full store would refuse the next world. */
  async erase(id: string): Promise<void> {
    this.drop(id);
    // If this fails, the next world's write deletes it.
    if (this.#mayWrite()) await this.#store.remove(keyOf(id)).catch(() => {});
  }

  get unwritten(): Partial<StoredData> {
    return { ...Object.fromEntries(this.#unwritten), ...(this.#marksRead && { marks: this.#marks }) };
  }

  written(values: Partial<StoredData>): void {
    for (const [key, state] of this.#unwritten) if (values[key] === state) this.#unwritten.delete(key);

    const finish = this.#unsavedFinish;
    if (!finish || entryOf(entryOf(values.marks, finish.lab)?.examEnds, finish.learner) !== undefined) return;

    this.#unsavedFinish = undefined;
    this.#writeMarks();
  }

  /** A lab's saved state, or null if it has none. */
  async find(lab: string | null): Promise<LabState | null> {
    const cached = this.#inMemory.get(lab);
    if (cached) return cached;
    try {
      const stored = await this.#store.read(keyOf(lab));
      return stored && { ...stored, world: migrateStored(stored), exam: migrateTest(stored.exam, stored.undo) };
    } catch (error) {
      // This browser has no storage, which Autosave reports.
      if (error instanceof DOMException) return null;
      // It is reported when it is opened or backed up. Unlike a lab, it doesn't start over and replace what is stored.
      if (lab !== null && isClusterId(lab)) return null;
      throw error;
    }
  }
}
