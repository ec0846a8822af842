import type { CapturedResult } from '../../engine/portfolio/capture';
import { fingerprint } from '../../engine/replay/fingerprint';
import { covers } from '../../lab/grading/score';
import type { RecordAtStart } from '../live/protocol';
import type { Bookmark } from './bookmark';
import type { Outbox, Unsent } from './outbox';
import type { Part } from './parts';
import type { Workspace } from './workspace';

/** Each result costs the instructor a replay and a test, so one with unchanged goals waits until the student pauses. */
const RETEST_DELAY_MS = 15_000;

/** Puts a student's work into the outbox. A change stays due through errors and reloads until the server has it. */
export class RecordSender {
  /** Each lab that has changed since its last capture, with the number of that change. */
  readonly #changed = new Map<string, number>();
  readonly #captured = new Set<string>();
  /** For each attempt, the work that was last captured at each rank. */
  readonly #ranks = new Map<string, Map<number, string | undefined>>();
  /** Results with further work but no further goals. Only a correction of their lab can make them count. */
  readonly #held = new Map<string, { readonly lab: string; readonly item: Unsent }>();
  /** The fingerprints of the earlier steps that have gone into the outbox. */
  readonly #earlierWork = new Set<string>();
  #changes = 0;

  constructor(
    readonly student: string,
    readonly workspace: Workspace,
    readonly outbox: Outbox,
    readonly bookmark: Bookmark,
  ) {
    for (const lab of bookmark.read().unconfirmed) this.noteChange(lab);
  }

  get hasChanges(): boolean {
    return this.#changed.size > 0 || !this.bookmark.read().isScanned;
  }

  /** Whether the server has everything that was done in labs. */
  get isConfirmed(): boolean {
    return !this.hasChanges && this.outbox.itemsOf(this.student).length === 0;
  }

  noteChange(lab: string): void {
    this.#changed.set(lab, ++this.#changes);
    const { unconfirmed, labs = [] } = this.bookmark.read();
    if (!labs.includes(lab)) this.bookmark.update({ labs: [...labs, lab] });
    if (!unconfirmed.includes(lab)) this.bookmark.update({ unconfirmed: [...unconfirmed, lab] });
  }

  /** For work that came from a file. */
  noteAllChanged(): void {
    this.bookmark.update({ isScanned: false });
  }

  /** Makes all work due again if the server has started without this browser's latest part. Returns whether it did. */
  noteServerStart({ startId, sequences }: RecordAtStart): boolean {
    const { device, queued = 0, startId: known } = this.bookmark.read();
    if (startId === known) return false;

    const kept = sequences.find((each) => each.device === device)?.sequence ?? 0;
    const isBehind = known !== undefined && kept < queued;
    if (isBehind) this.noteAllChanged();
    this.bookmark.update({ startId });
    return isBehind;
  }

  /** Captures the run of each changed lab, and its result if the grade may have risen. */
  async captureChanges(): Promise<void> {
    if (!this.bookmark.read().isScanned) {
      this.#ranks.clear();
      this.#earlierWork.clear();
      const { labs = [] } = this.bookmark.read();
      for (const lab of [...labs, ...(await this.workspace.startedLabs())]) this.noteChange(lab);
      this.bookmark.update({ isScanned: true });
    }

    // One lab at a time, the latest first, so that a lab that fails holds up no other.
    const errors: unknown[] = [];
    for (const [lab, change] of [...this.#changed].sort((a, b) => b[1] - a[1]))
      await this.#captureLab(lab, change).catch((error) => errors.push(error));
    if (errors.length > 0) throw errors[0];
  }

  /** The work file has the course's progress too, and spares another computer the replay of every run. Returns its size. */
  async captureWorkFile(): Promise<number> {
    await this.releaseResults();
    const part = this.#newPart('work', '');
    const file = await this.workspace.pack();
    await this.#addPart(part, file);
    return file.length;
  }

  /** Call when a lab may have been corrected. */
  async releaseResults(): Promise<void> {
    for (const [key, { lab, item }] of this.#held) {
      this.#held.delete(key);
      await this.outbox.add(item);
      this.#captured.add(lab);
    }
  }

  /** Call after sending. Until then the bookmark lists a lab, in case the browser couldn't store the outbox. */
  forgetConfirmed(): void {
    if (!this.isConfirmed || this.#captured.size === 0) return;
    for (const { lab } of this.#held.values()) this.#captured.delete(lab);
    this.bookmark.update({ unconfirmed: this.bookmark.read().unconfirmed.filter((lab) => !this.#captured.has(lab)) });
    this.#captured.clear();
  }

  async #captureLab(lab: string, change: number): Promise<void> {
    const part = this.#newPart('run', lab);
    const { results = [], run, isWithheld } = await this.workspace.capture(lab);
    if (isWithheld) return;

    for (const result of results) await this.#addResult(lab, result);
    const earlier = run?.earlier && (await this.#addEarlierWork(run.earlier));
    if (run) await this.#addPart(part, JSON.stringify({ ...run, earlier }));
    this.#captured.add(lab);
    if (this.#changed.get(lab) === change) this.#changed.delete(lab);
  }

  /** Returns the fingerprint by which runs refer to it. */
  async #addEarlierWork(text: string): Promise<string> {
    const print = fingerprint(text);
    if (!this.#earlierWork.has(print)) await this.#addPart(this.#newPart('earlier', print), text);
    this.#earlierWork.add(print);
    return print;
  }

  async #addResult(lab: string, { text, rank, attempt, work, isUntested }: CapturedResult): Promise<void> {
    const ranks = this.#ranks.get(`${lab} ${attempt}`) ?? new Map<number, string | undefined>();
    if (ranks.has(rank) && ranks.get(rank) === work) return;

    const key = `${lab} ${attempt} ${rank}`;
    const item = { sender: this.student, text, rank };
    const isHigher = [...ranks.keys()].every((other) => !covers(other, rank));
    // Later work that is no worse replaces what was held.
    for (const other of ranks.keys()) if (covers(rank, other)) this.#held.delete(`${lab} ${attempt} ${other}`);

    if (isHigher) await this.outbox.add(item);
    else if (isUntested) await this.outbox.add({ ...item, slot: `retest ${key}` }, RETEST_DELAY_MS);
    else this.#held.set(key, { lab, item });
    this.#ranks.set(`${lab} ${attempt}`, ranks.set(rank, work));
  }

  /** Made before the content, so that `base` never claims a merge that the content lacks. */
  #newPart(kind: Part['kind'], lab: string): Part {
    const { device, merged } = this.bookmark.read();
    return { kind, lab, device, sequence: this.bookmark.nextSequence(), base: merged };
  }

  #addPart(part: Part, content: string | Uint8Array): Promise<void> {
    this.bookmark.update({ queued: part.sequence });
    return this.outbox.add({ sender: this.student, slot: `${part.kind} ${part.lab}`, part, content });
  }
}
