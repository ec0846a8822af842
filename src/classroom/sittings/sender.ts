import type { ClassClient } from '../live/client';
import { randomId } from '../live/joining';
import { ClassError, type ClassProblem } from '../live/protocol';
import { sendBatch, sendStoredInput } from './outbox';
import type { BranchOrigin, Opening, SittingState, SittingWork } from './protocol';
import { ServerClock } from './server-clock';
import { inputKey, markReceived, type SittingStorage, type StoredInput, storedWork } from './storage';

/** At most two requests in this time keep a fast typist within the server's limit, and seldom make a key wait. */
const TWO_REQUESTS_MS = 100;
const RETRY_MS = 1_000;
/** An idle page hears of extra time or a collection within this time. */
const IDLE_MS = 2_000;
const ITEMS_PER_SNAPSHOT = 200;

export interface SenderOptions {
  readonly server: ClassClient;
  /** The member's id. */
  readonly student: string;
  readonly storage: SittingStorage;
  /** Ms on a clock that nobody can set. The default is `performance.now`. */
  readonly monotonic?: () => number;
  readonly onChange?: () => void;
}

/** The server makes each request wait for the paper, so there is no need to pause between them. */
async function onceDrawn(open: () => Promise<SittingWork>): Promise<SittingWork> {
  try {
    return await open();
  } catch (error) {
    if (error instanceof ClassError && error.problem === 'drawing') return onceDrawn(open);
    throw error;
  }
}

/** Sends the input of one page to its sitting, and knows the time that is left. */
export class SittingSender {
  readonly branch: string;
  sitting: SittingState;
  /** How many entries the server has on its disk. */
  received: number;
  isSuperseded = false;
  /** Why the last request failed. */
  problem: ClassProblem | undefined;
  readonly #options: SenderOptions;
  readonly #clock: ServerClock;
  readonly #opened: SittingWork;
  /** Acknowledged ones stay, because the class file may be replaced by an older copy. */
  readonly #entries: unknown[];
  readonly #stored = new Set<StoredInput>();
  readonly #marked = new WeakSet<StoredInput>();
  #origin: BranchOrigin | undefined;
  /** An earlier page's input must reach the server first. */
  #hasBacklog = false;
  #isFinal = false;
  #isSending = false;
  #sentAt = -Infinity;
  #previouslySentAt = -Infinity;

  /** Begins or continues a sitting, after sending what earlier pages left in this browser. Rejects with ClassError. */
  static async open(options: SenderOptions, opening: Omit<Opening, 'branch'>) {
    const { server, student, storage, monotonic } = options;
    await sendStoredInput(server, student, storage);

    const branch = randomId();
    const clock = new ServerClock(monotonic);
    const work = await onceDrawn(() => clock.setBy(() => server.openSitting({ ...opening, branch })));
    const sender = new SittingSender(options, clock, branch, work);
    await sender.#saveSnapshot();
    return { sender, work };
  }

  /** For when `open` can't reach the server: continues this browser's sitting of the lab, if it has one. */
  static async resume(options: SenderOptions, lab: string) {
    const stored = await storedWork(options.storage, options.student, lab);
    if (!stored) return undefined;

    const { work, origin, isFinal } = stored;
    const sender = new SittingSender(options, new ServerClock(options.monotonic), randomId(), work);
    sender.#clock.assume(work.now);
    sender.#origin = origin;
    sender.#hasBacklog = true;
    sender.#isFinal = isFinal;
    sender.problem = 'unreachable';
    if (!isFinal) await sender.#saveSnapshot();
    return { sender, work };
  }

  private constructor(options: SenderOptions, clock: ServerClock, branch: string, work: SittingWork) {
    this.#options = options;
    this.#clock = clock;
    this.branch = branch;
    this.sitting = work.sitting;
    this.#opened = work;
    this.#entries = [...work.entries];
    this.received = work.entries.length;
  }

  /** In ms. It may rise again after 0, if the instructor gives more time. */
  get timeLeft(): number {
    const { end, deadline } = this.sitting;
    return end || this.#isFinal ? 0 : Math.max(0, deadline - this.#clock.now);
  }

  /** The number of the next entry. */
  get length(): number {
    return this.#entries.length;
  }

  /** With all the input so far, whether the server has it or not. */
  get work(): SittingWork {
    return { ...this.#opened, sitting: this.sitting, now: this.#clock.now, entries: [...this.#entries] };
  }

  /** Whether the server has everything on its disk. */
  get isConfirmed(): boolean {
    const isFinishDue = this.#isFinal && !this.sitting.end && !this.isSuperseded;
    return this.received >= this.length && !isFinishDue && !this.#hasBacklog;
  }

  /** Resolves once the entries would outlast the tab. If the storage rejects, so does this, but they are still sent. */
  async add(entries: readonly unknown[], isFinal = false): Promise<void> {
    if (this.#isFinal || (entries.length === 0 && !isFinal)) return;

    const { student, storage, onChange } = this.#options;
    const item = {
      student,
      sitting: this.sitting.id,
      branch: this.branch,
      origin: this.#origin,
      from: this.length,
      entries,
      isFinal,
    };
    for (const entry of entries) this.#entries.push(entry);
    this.#isFinal = isFinal;
    onChange?.();

    await storage.put(inputKey(item), item);
    this.#stored.add(item);
  }

  /** Call it after `add` and every `SEND_MS`. It makes a request if one is due, and notes a failure in `problem`. */
  async tick(): Promise<void> {
    if (this.#isSending || this.#clock.monotonic() < this.#dueAt) return;

    this.#isSending = true;
    this.#previouslySentAt = this.#sentAt;
    this.#sentAt = this.#clock.monotonic();
    try {
      await this.#send();
      this.problem = undefined;
    } catch (error) {
      if (!(error instanceof ClassError)) throw error;
      this.problem = error.problem;
    } finally {
      this.#isSending = false;
      this.#options.onChange?.();
    }

    // Input that came during a slow request has waited long enough.
    if (!this.problem && !this.isConfirmed) await this.tick();
  }

  get #dueAt(): number {
    if (this.problem) return this.#sentAt + RETRY_MS;
    return this.isConfirmed ? this.#sentAt + IDLE_MS : this.#previouslySentAt + TWO_REQUESTS_MS;
  }

  async #send(): Promise<void> {
    const { server, student, storage } = this.#options;
    if (this.#hasBacklog) await sendStoredInput(server, student, storage);

    const from = this.received;
    const input = {
      branch: this.branch,
      origin: this.#origin,
      from,
      entries: this.#entries.slice(from),
      isFinal: this.#isFinal,
    };
    const { received, sitting, isSuperseded } = await this.#clock.setBy(() =>
      sendBatch(server, this.sitting.id, input),
    );
    const isRescheduled = sitting.deadline !== this.sitting.deadline || sitting.end?.at !== this.sitting.end?.at;

    this.#hasBacklog = false;
    this.received = received;
    this.sitting = sitting;
    this.isSuperseded = isSuperseded;

    // The snapshot may be another tab's by now.
    if (!isSuperseded && (isRescheduled || this.#stored.size >= ITEMS_PER_SNAPSHOT)) await this.#saveSnapshot();

    const unmarked = this.#confirmedItems.filter((item) => !this.#marked.has(item));
    for (const item of unmarked) this.#marked.add(item);
    await markReceived(storage, unmarked);
  }

  get #confirmedItems(): StoredInput[] {
    return [...this.#stored].filter(({ isFinal, from, entries }) =>
      isFinal ? this.isConfirmed : from + entries.length <= this.received,
    );
  }

  /** Replaces the stored input that the server has. An ended sitting leaves no paper behind. */
  async #saveSnapshot(): Promise<void> {
    const { student, storage } = this.#options;
    const { sitting, branch, work } = this;
    const confirmed = this.#confirmedItems;

    const [saving] = await Promise.allSettled([
      sitting.end
        ? storage.delete(sitting.id)
        : storage.put(sitting.id, { student, branch, origin: this.#origin, work, date: Date.now() }),
    ]);
    // A full disk, which `add` reports, must not stop an exam that reaches the server.
    if (saving.status === 'rejected') return;

    for (const item of confirmed) this.#stored.delete(item);
    await Promise.allSettled(confirmed.map((item) => storage.delete(inputKey(item))));
  }
}
