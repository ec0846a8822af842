import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { SavingView } from '../views/view';
import { hasShrunk, type LargeFile, largestFile, WorldTooLargeError } from './world-size';
import type { StoredData, WorldStore } from './world-store';

/** A world is written so long after its last change ... */
const QUIET_MS = 250;
/** ... or after its first unsaved one, whichever comes first. */
const UNSAVED_MS_MAX = 2_000;
/** After a failure it is tried again so soon. */
const AGAIN_MS = 3_000;

/** What stands in the way of saving, as long as it does. */
type Hindrance = 'other-tab' | 'no-storage' | 'broken-world';

interface Failure {
  readonly reason: 'too-large' | 'error';
  readonly at: number;
  readonly world: World;
  readonly file: LargeFile | null;
}

export interface AutosaveOptions {
  readonly store: WorldStore;
  readonly wallClock: WallClock;
  /** What is written for the present world. */
  readonly print: () => Promise<Partial<StoredData>>;
  /** Told of what the store has taken. */
  readonly written: (values: Partial<StoredData>) => void;
  /** Told when `view` has changed. */
  readonly changed: () => void;
}

/** Writes the present world to the store, continuously and not too often; "saved" is said of nothing but what was written. */
export class Autosave {
  readonly #options: AutosaveOptions;
  readonly #hindrances = new Set<Hindrance>();
  /** The present world, and the one in the store. */
  #present: World | null = null;
  #stored: World | null = null;
  #firstChange: number | null = null;
  #lastChange = 0;
  #failure: Failure | null = null;
  #writing: Promise<void> | null = null;
  /** Deeds of the page that have been heard, and those that the store has. */
  #heard = 0;
  #kept = 0;
  /** Whether it has been found out who writes. */
  #begun = false;
  #view: SavingView = { state: 'saved', reason: null, actions: 0 };

  constructor(options: AutosaveOptions) {
    this.#options = options;
  }

  get view(): SavingView {
    return this.#view;
  }

  get mayWrite(): boolean {
    return this.#begun && this.#hindrances.size === 0;
  }

  begin(): void {
    this.#begun = true;
  }

  /** Stops writing: another tab owns the store, or what is in it must be kept. */
  suspend(reason: Hindrance): void {
    this.#hindrances.add(reason);
    this.#say();
  }

  unsuspend(reason: Hindrance): void {
    if (this.#hindrances.delete(reason)) this.#say();
  }

  /** The store has this world already. */
  markStored(world: World): void {
    this.#stored = world;
  }

  /** What the store has is another tab's. */
  takeOver(): void {
    this.#stored = null;
    this.unsuspend('other-tab');
  }

  /** The page has done something that may change the world. */
  noteAction(): void {
    this.#heard++;
  }

  /** Tells which world is the present one; starts a write when it is time. */
  watch(world: World): void {
    const now = this.#options.wallClock.now();
    if (this.#present === null || !sameWork(this.#present, world)) this.#lastChange = now;
    this.#present = world;
    if (this.#isStored()) this.#firstChange = null;
    else this.#firstChange ??= now;
    this.#say();
    if (this.#firstChange === null || !this.mayWrite || this.#writing) return;
    const isQuiet = now - this.#lastChange >= QUIET_MS || now - this.#firstChange >= UNSAVED_MS_MAX;
    if (isQuiet && this.#mayTry(world, now)) void this.write();
  }

  #mayTry(world: World, now: number): boolean {
    const failure = this.#failure;
    if (failure === null) return true;
    if (now - failure.at < AGAIN_MS) return false;
    // Printing such a world takes seconds: not again before something was removed.
    return failure.reason !== 'too-large' || hasShrunk(failure.world, world);
  }

  /** Writes at once what isn't written: the page is being hidden. */
  async write(): Promise<void> {
    await this.#writing;
    if (!this.mayWrite || this.#isStored()) return;
    this.#writing = this.#put();
    await this.#writing;
    this.#writing = null;
    this.#say();
  }

  async #put(): Promise<void> {
    const [world, heard] = [this.#present, this.#heard];
    if (world === null) return;
    try {
      const values = await this.#options.print();
      await this.#options.store.write(values);
      this.#options.written(values);
      this.#stored = world;
      this.#kept = heard;
      this.#failure = null;
    } catch (error) {
      // Whatever the browser's reason is (no room, a store closed behind our back): it may be over soon.
      if (!(error instanceof Error)) throw error;
      const reason = error instanceof WorldTooLargeError ? 'too-large' : 'error';
      this.#failure = { reason, at: this.#options.wallClock.now(), world, file: largestFile(world) };
    }
  }

  /** What was typed counts even where it changed nothing: shells remember it. */
  #isStored(): boolean {
    const [present, stored] = [this.#present, this.#stored];
    return this.#heard === this.#kept && present !== null && stored !== null && sameWork(present, stored);
  }

  #say(): void {
    const [hindrance] = this.#hindrances;
    const state = hindrance ? 'off' : this.#failure ? 'failed' : this.#isStored() ? 'saved' : 'unsaved';
    const reason = hindrance ?? this.#failure?.reason ?? null;
    const file = this.#failure?.file ?? undefined;
    const actions = this.#kept;
    const said = this.#view;
    if (state === said.state && reason === said.reason && actions === said.actions && file === said.file) return;
    this.#view = { state, reason, actions, ...(file && { file }) };
    this.#options.changed();
  }
}

/** Whether nothing was done between two worlds: only time has passed, and programs came and went. */
function sameWork(a: World, b: World): boolean {
  if (a === b) return true;
  if (a.networks !== b.networks || a.faults !== b.faults || a.lab !== b.lab) return false;
  const names = Object.keys(a.machines);
  return (
    names.length === Object.keys(b.machines).length && names.every((name) => same(a.machines[name], b.machines[name]))
  );
}

const PASSING: readonly (keyof Machine)[] = ['processes', 'nextPid'];

function same(a: Machine | undefined, b: Machine | undefined): boolean {
  if (a === b || !a || !b) return a === b;
  return (Object.keys(a) as (keyof Machine)[]).every((key) => PASSING.includes(key) || a[key] === b[key]);
}
