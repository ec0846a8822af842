import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { SavingView } from '../view';
import { hasShrunk, type LargeFile, largestFile, WorldTooLargeError } from './world-size';
import type { StoredData, WorldStore } from './world-store';

/** The world is saved once it has been unchanged for this long. */
const SAVE_DEBOUNCE_MS = 250;
/** The longest that continuous changes can delay a save. */
const UNSAVED_MS_MAX = 2_000;
const RETRY_MS = 3_000;

type SuspendReason = 'other-tab' | 'no-storage' | 'broken-world';

interface FailedWrite {
  readonly reason: 'too-large' | 'error';
  readonly at: number;
  readonly world: World;
  readonly file: LargeFile | null;
}

export interface AutosaveOptions {
  readonly store: WorldStore;
  readonly wallClock: WallClock;
  /** Serializes the current world into the values to store. */
  readonly serialize: () => Promise<Partial<StoredData>>;
  /** Called after the values were stored. */
  readonly written: (values: Partial<StoredData>) => void;
  /** Called when `view` changes. */
  readonly changed: () => void;
}

/** Saves the current world, debounced. Reports "saved" only after the write has completed. */
export class Autosave {
  readonly #options: AutosaveOptions;
  readonly #suspensions = new Set<SuspendReason>();
  #current: World | null = null;
  #stored: World | null = null;
  #firstChange: number | null = null;
  #lastChange = 0;
  #failure: FailedWrite | null = null;
  #writing: Promise<void> | null = null;
  /** User actions received so far, and how many of them the stored world includes. */
  #actions = 0;
  #storedActions = 0;
  /** Set once the write lock is held, or known to be unnecessary. */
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

  get isOtherTabSaving(): boolean {
    return this.#suspensions.has('other-tab');
  }

  start(): void {
    this.#started = true;
  }

  /** Stops saving until `unsuspend` is called with the same reason. */
  suspend(reason: SuspendReason): void {
    this.#suspensions.add(reason);
    this.#updateView();
  }

  unsuspend(reason: SuspendReason): void {
    if (this.#suspensions.delete(reason)) this.#updateView();
  }

  /** Records that the store already holds this world. */
  markStored(world: World): void {
    this.#stored = world;
  }

  /** Resumes after another tab closed. The stored world is that tab's, so the current one counts as unsaved. */
  takeOver(): void {
    this.#stored = null;
    this.unsuspend('other-tab');
  }

  /** Counts a user action that may have changed the world. */
  noteAction(): void {
    this.#actions++;
  }

  /** Sets the current world, and starts a write if one is due. */
  watch(world: World): void {
    const now = this.#options.wallClock.now();
    if (this.#current === null || !sameContent(this.#current, world)) this.#lastChange = now;
    this.#current = world;
    if (this.#isStored()) this.#firstChange = null;
    else this.#firstChange ??= now;
    this.#updateView();
    if (this.#firstChange === null || !this.mayWrite || this.#writing) return;
    const isQuiet = now - this.#lastChange >= SAVE_DEBOUNCE_MS || now - this.#firstChange >= UNSAVED_MS_MAX;
    if (isQuiet && this.#mayTry(world, now)) void this.write();
  }

  #mayTry(world: World, now: number): boolean {
    const failure = this.#failure;
    if (failure === null) return true;
    if (now - failure.at < RETRY_MS) return false;
    // Serializing an oversized world takes seconds, so don't retry until files were removed.
    return failure.reason !== 'too-large' || hasShrunk(failure.world, world);
  }

  /** Writes any unsaved changes now. */
  async write(): Promise<void> {
    await this.#writing;
    if (!this.mayWrite || this.#isStored()) return;
    this.#writing = this.#put();
    await this.#writing;
    this.#writing = null;
    this.#updateView();
  }

  async #put(): Promise<void> {
    const [world, actionCount] = [this.#current, this.#actions];
    if (world === null) return;
    try {
      const values = await this.#options.serialize();
      await this.#options.store.write(values);
      this.#options.written(values);
      this.#stored = world;
      this.#storedActions = actionCount;
      this.#failure = null;
    } catch (error) {
      // Browsers fail for many reasons (quota, a closed database). Treat all of them as temporary.
      if (!(error instanceof Error)) throw error;
      const reason = error instanceof WorldTooLargeError ? 'too-large' : 'error';
      this.#failure = { reason, at: this.#options.wallClock.now(), world, file: largestFile(world) };
    }
  }

  /** A command that changed nothing still needs saving, because it is in the shell history. */
  #isStored(): boolean {
    const [current, stored] = [this.#current, this.#stored];
    return this.#actions === this.#storedActions && current !== null && stored !== null && sameContent(current, stored);
  }

  #updateView(): void {
    const [suspension] = this.#suspensions;
    const state = suspension ? 'off' : this.#failure ? 'failed' : this.#isStored() ? 'saved' : 'unsaved';
    const reason = suspension ?? this.#failure?.reason ?? null;
    const file = this.#failure?.file ?? undefined;
    const actions = this.#storedActions;
    const previous = this.#view;
    if (
      state === previous.state &&
      reason === previous.reason &&
      actions === previous.actions &&
      file === previous.file
    )
      return;
    this.#view = { state, reason, actions, ...(file && { file }) };
    this.#options.changed();
  }
}

/** Whether two worlds differ only in time and running processes. */
function sameContent(a: World, b: World): boolean {
  if (a === b) return true;
  if (a.networks !== b.networks || a.faults !== b.faults || a.rack !== b.rack || a.lab !== b.lab) return false;
  const names = Object.keys(a.machines);
  return (
    names.length === Object.keys(b.machines).length &&
    names.every((name) => sameMachine(entryOf(a.machines, name), entryOf(b.machines, name)))
  );
}

const TRANSIENT_FIELDS: readonly (keyof Machine)[] = ['processes', 'nextPid'];

function sameMachine(a: Machine | undefined, b: Machine | undefined): boolean {
  if (a === b || !a || !b) return a === b;
  return (Object.keys({ ...a, ...b }) as (keyof Machine)[]).every(
    (key) => TRANSIENT_FIELDS.includes(key) || a[key] === b[key],
  );
}
