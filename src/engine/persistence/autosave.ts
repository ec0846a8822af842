import { deepEqual } from 'fast-equals';
import type { EditorText } from '../../simulation/editor-texts';
import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { Cluster } from '../clusters/cluster';
import type { Branch } from '../replay/input-log';
import type { SavingView } from '../view';
import { hasSameUndo } from './journal-writer';
import { sameContent } from './same-content';
import type { Extras } from './saved-work';
import { hasShrunk, type LargeFile, largestFile, WorldTooLargeError } from './world-size';

/** What the cluster does by itself is stored this often. A reload only makes it happen again. */
const BACKGROUND_MS = 1_000;
/** A checkpoint blocks the engine briefly, so it waits until the user has paused for this long. */
const PAUSE_MS = 3_000;
const RETRY_MS = 3_000;
/** A write that takes longer is reported as failed, so that a store that hangs doesn't freeze the terminals. */
const WRITE_MS_MAX = 10_000;

type SuspendReason = 'other-tab' | 'no-storage' | 'broken-world';

/** A strict checkpoint also survives a power cut. */
export type WriteKind = 'append' | 'checkpoint' | 'strict';

/** Everything whose change calls for a write. It is cheap to take and to compare. */
export interface WorkStamp extends Extras {
  readonly world: World;
  readonly branch: Branch;
  readonly editors: readonly EditorText[];
  readonly actions: number;
  readonly clusters: readonly Cluster[];
}

interface FailedWrite {
  readonly reason: 'too-large' | 'disk-full' | 'error';
  readonly at: number;
  readonly world: World;
  readonly file: LargeFile | null;
}

export interface AutosaveOptions {
  readonly wallClock: WallClock;
  readonly stamp: () => WorkStamp;
  /** Stores the present work, and returns its stamp. */
  readonly write: (kind: WriteKind) => Promise<WorkStamp>;
  readonly wantsCheckpoint: () => boolean;
  /** Called when `view` changes. */
  readonly changed: () => void;
}

const hasSameInput = (a: WorkStamp, b: WorkStamp) =>
  a.actions === b.actions &&
  a.branch === b.branch &&
  a.clusters === b.clusters &&
  a.exam === b.exam &&
  a.learner === b.learner &&
  hasSameUndo(a, b) &&
  a.editors.length === b.editors.length &&
  a.editors.every(({ content }, at) => content === b.editors[at]?.content);

/** Decides when the work is written, one write at a time. Reports "saved" only after the write has completed. */
export class Autosave {
  readonly #options: AutosaveOptions;
  readonly #suspensions = new Set<SuspendReason>();
  #stored: WorkStamp | null = null;
  #failure: FailedWrite | null = null;
  #writing: Promise<void> | null = null;
  /** The write after the one under way. All who ask meanwhile share it. */
  #queued: Promise<void> | null = null;
  #writtenAt = 0;
  #activeAt = 0;
  #started = false;
  #view: SavingView = { state: 'saved', reason: null, actions: 0 };

  constructor(options: AutosaveOptions) {
    this.#options = options;
  }

  get view(): SavingView {
    return this.#view;
  }

  get mayWrite(): boolean {
    return this.#started && this.#suspensions.size === 0;
  }

  start(): void {
    this.#started = true;
    this.#writtenAt = this.#options.wallClock.now();
    this.#updateView();
  }

  /** Stops saving until `unsuspend` is called with the same reason. */
  suspend(reason: SuspendReason): void {
    this.#suspensions.add(reason);
    this.#updateView();
  }

  unsuspend(reason: SuspendReason): void {
    if (this.#suspensions.delete(reason)) this.#updateView();
  }

  /** Starts storing the present work. Null if there is nothing to wait for: it is stored already, or saving doesn't work. */
  secure(): Promise<void> | null {
    this.#activeAt = this.#options.wallClock.now();
    return this.#failure || !this.mayWrite || this.#isStored() ? null : this.append();
  }

  /** Starts a write if one is due. */
  watch(): void {
    const now = this.#options.wallClock.now();
    if (this.#writing && now - this.#writtenAt >= WRITE_MS_MAX) this.#failure ??= this.#failed('error');
    this.#updateView();
    if (!this.mayWrite || this.#writing || !this.#mayTry(now)) return;

    if (now - this.#activeAt >= PAUSE_MS && this.#options.wantsCheckpoint() && !this.#failure) {
      this.#activeAt = now;
      void this.#begin('checkpoint');
      return;
    }

    // A visit's first write is a checkpoint, which must not delay the first prompt.
    const isUrgent = this.#view.state !== 'saved' && (this.#stored !== null || this.#options.stamp().actions > 0);
    if (isUrgent || now - this.#writtenAt >= BACKGROUND_MS) void this.append();
  }

  /** Writes any unsaved changes, in the quickest way. */
  append(): Promise<void> {
    if (!this.#writing) return this.#isStored() && !this.#failure ? Promise.resolve() : this.#begin('append');

    this.#queued ??= this.#writing.then(() => {
      this.#queued = null;
      return this.append();
    });
    return this.#queued;
  }

  /** Writes the whole work, and waits until it is on the disk. */
  async flush(): Promise<void> {
    while (this.#writing) await this.#writing;
    await this.#begin('strict');
  }

  /** Waits for the write under way. */
  async settled(): Promise<void> {
    await this.#writing;
  }

  #mayTry(now: number): boolean {
    const failure = this.#failure;
    if (failure === null) return true;
    if (now - failure.at < RETRY_MS) return false;
    // Serializing an oversized world takes seconds, so don't retry until files were removed.
    return failure.reason !== 'too-large' || hasShrunk(failure.world, this.#options.stamp().world);
  }

  async #begin(kind: WriteKind): Promise<void> {
    if (!this.mayWrite) return;

    this.#writtenAt = this.#options.wallClock.now();
    this.#writing = this.#write(kind).finally(() => {
      this.#writing = null;
      this.#updateView();
    });
    await this.#writing;
  }

  async #write(kind: WriteKind): Promise<void> {
    try {
      this.#stored = await this.#options.write(kind);
      this.#failure = null;
    } catch (error) {
      // Browsers fail for many reasons, such as a closed database. Treat all of them as temporary.
      if (!(error instanceof Error)) throw error;
      // The journal still holds everything that this checkpoint would have replaced.
      if (kind === 'checkpoint') return;

      if (error instanceof WorldTooLargeError) this.#failure = this.#failed('too-large');
      else this.#failure = this.#failed(error.name === 'QuotaExceededError' ? 'disk-full' : 'error');
    }
  }

  #failed(reason: FailedWrite['reason']): FailedWrite {
    const { world } = this.#options.stamp();
    return { reason, at: this.#options.wallClock.now(), world, file: largestFile(world) };
  }

  #isStored(): boolean {
    if (!this.#stored) return false;

    const present = this.#options.stamp();
    return hasSameInput(this.#stored, present) && sameContent(this.#stored.world, present.world);
  }

  #updateView(): void {
    if (!this.#started) return;

    const present = this.#options.stamp();
    const suspension = [...this.#suspensions].at(-1);
    const isSaved = this.#stored !== null && hasSameInput(this.#stored, present);
    const view: SavingView = {
      state: suspension ? 'off' : this.#failure ? 'failed' : isSaved ? 'saved' : 'unsaved',
      reason: suspension ?? this.#failure?.reason ?? null,
      actions: this.#stored?.actions ?? 0,
      ...(this.#failure?.file && { file: this.#failure.file }),
      ...(present.editors.length > 0 && { editors: present.editors.map(({ recovery }) => recovery) }),
    };
    if (deepEqual(view, this.#view)) return;

    this.#view = view;
    this.#options.changed();
  }
}
