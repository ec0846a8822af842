import type { HistoryKind, HistoryMap } from '../world/history';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { record } from './history';
import type { ChangeCheck, Kernel } from './kernel';
import { type Task, TaskPool } from './tasks';
import type { Attempt } from './trace';

/** Lets other work go first. It returns null to go on at once, which is cheap enough to ask after every event. */
export type Pause = () => Promise<void> | null;

/** Loads the code that a world needs, on demand. */
export interface CodeLoader {
  /** Loads any code that this world needs; null if none is missing. Called after every change, so it must be cheap. */
  missing(world: World): Promise<void> | null;
}

/** Why `Runtime.run` returned. */
export type RunEnd = 'time' | 'stopped' | 'idle';

/**
 * Runs a kernel together with its tasks. For determinism, simulated time advances only while every task is blocked, and
 * events run before task timers due at the same time.
 */
export class Runtime {
  /** For this thread's runtimes that have no `pause` of their own. They may work for anyone, so it must never throw. */
  static defaultPause: Pause | undefined;

  readonly kernel: Kernel;
  readonly tasks: TaskPool;
  readonly #code: CodeLoader | null;
  /** The number of changes made by anything other than kernel events. */
  transactions = 0;
  #steps = 0;
  /** Called with the last world of each instant, before time advances. */
  onLeave: (world: World) => void = () => {};
  checkTransaction?: ChangeCheck;
  /** Called after each transaction of a task, with the world before it and the history entry that the task acts on. */
  onTransaction?: (before: World, cause: number) => void;
  /** Called when a program on a machine tries something, with the history entry that it acts on. */
  onAttempt?: (attempt: Attempt, machine: string, cause: number | null) => void;
  /** Called between any two turns or events. Throwing ends the run. */
  onTurn: () => void = () => {};
  /** Awaited between events. A run in the background can let other work go first, which the simulation can't notice. */
  pause?: Pause;

  constructor(kernel: Kernel, code: CodeLoader | null = null) {
    this.kernel = kernel;
    this.#code = code;
    this.tasks = new TaskPool(() => kernel.world.now);
  }

  get world(): World {
    return this.kernel.world;
  }

  spawn(name: string, body: (task: Task) => Promise<void>): Task {
    return this.tasks.spawn(name, body);
  }

  /** Changes the world and wakes the tasks that are waiting for a change. */
  transact<R>(change: (draft: World) => R): R {
    this.transactions++;
    const before = this.world;
    const cause = this.tasks.current?.cause;
    const result = this.kernel.transact(change, cause, this.checkTransaction);
    if (typeof cause === 'number') this.onTransaction?.(before, cause);
    this.tasks.worldChanged();
    return result;
  }

  /**
   * Records that the running task starts something. The entry becomes the cause of all that the task and its children
   * do next.
   */
  begin<K extends HistoryKind>(kind: K, machine: string, facts: HistoryMap[K]): void {
    // The new entry is a root cause, unrelated to what the task did before.
    if (this.tasks.current) this.tasks.current.cause = null;
    const id = this.transact((world) => record(world, kind, machine, facts));
    if (this.tasks.current) this.tasks.current.cause = id;
  }

  /** An independent runtime on this or another world. Tasks are not copied. */
  fork(world: World = this.world): Runtime {
    return new Runtime(this.kernel.fork(world), this.#code);
  }

  /** Task turns plus time steps so far. Together with the time, it identifies a point between two turns. */
  get steps(): number {
    return this.#steps + this.tasks.turns;
  }

  /** Whether everything due at the current time has happened. */
  get settled(): boolean {
    const next = this.nextTime;
    return this.tasks.idle && (next === undefined || next > this.world.now);
  }

  /** Time of the next event or timer. */
  get nextTime(): Millis | undefined {
    const event = this.kernel.nextEventTime;
    const timer = this.tasks.nextTimer;
    if (event === undefined) return timer;
    return timer === undefined ? event : Math.min(event, timer);
  }

  /**
   * Runs until simulated time `until`, until `stop` returns true (checked between turns and events), or until nothing
   * is pending. After `'time'`, `now === until`.
   */
  async run(until: Millis, stop: () => boolean = () => false): Promise<RunEnd> {
    const stops = () => {
      this.onTurn();
      return stop();
    };
    for (;;) {
      await (this.#code?.missing(this.world) ?? (this.pause ?? Runtime.defaultPause)?.());
      await this.tasks.drain(() => !stops() && !this.#lacksCode());
      if (stops()) return 'stopped';
      if (this.#lacksCode()) continue;
      const next = this.nextTime;
      if (next === undefined || next > until) {
        if (Number.isFinite(until)) this.#advance(Math.max(until, this.world.now));
        return next === undefined ? 'idle' : 'time';
      }
      this.#steps++;
      if (this.kernel.nextEventTime === next) {
        if (next > this.world.now) this.onLeave(this.world);
        this.kernel.step();
        this.tasks.worldChanged();
      } else {
        this.#advance(next);
        this.tasks.fireTimers();
      }
    }
  }

  #advance(time: Millis): void {
    if (time > this.world.now) this.onLeave(this.world);
    this.kernel.advance(time);
  }

  /** Whether the last turn or event added something whose code isn't loaded, such as a package or a snapshot. */
  #lacksCode(): boolean {
    return this.#code !== null && this.#code.missing(this.world) !== null;
  }
}
