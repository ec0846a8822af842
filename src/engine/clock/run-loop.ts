import { VIEW_MS } from '../feeds/publisher';
import type { SimulationPort } from '../ports';
import type { Terminals } from '../terminals/terminals';
import { hasNotableEvent } from '../timeline/notable';
import type { ClockView, Speed } from '../view';
import { InputGate } from './input-gate';
import { Pacer } from './pacer';
import type { WallClock } from './wall-clock';

/** Wall-clock ms that the simulation may run before pending messages are handled. */
const SLICE_MS = 8;
/** The slice after Enter is longer, so that most commands finish in it and their output is painted in one frame. */
const ENTER_SLICE_MS = 24;
/** Housekeeping waits this long after Enter, to leave the processor to the page while it paints the output. */
const PAINTING_MS = 40;
/** The longest that a running command can delay housekeeping. */
const HOUSEKEEPING_DELAY_MS_MAX = 50;
/** How much longer it waits for the write that holds back a prompt. */
const WRITE_DELAY_MS_MAX = 100;
/** The longest that an idle loop sleeps. */
const IDLE_MS_MAX = 250;
/** Simulated ms that one command may fast-forward. Without a limit, an endless `sleep` loop would race ahead forever. */
const FAST_FORWARD_MS_MAX = 60 * 60 * 1000;
/**
 * Simulated ms for which blocked I/O is fast-forwarded. That covers a failover, NFS's grace period and iSCSI's 120 s timeout.
 * What is still blocked then usually waits for the user.
 */
const BLOCKED_MS_MAX = 130_000;
/** Simulated ms after which a step ends if nothing happens. */
const STEP_MS_MAX = 60_000;
/** Wall-clock ms after which it ends anyway, as it must while a shell loops for ever. */
const STEP_WORK_MS_MAX = 2_000;
/** Simulated ms that a paused clock gives a new terminal to reach its prompt. */
const LOGIN_MS_MAX = 250;

const isEndOfSecond = ({ tasks, world, nextTime = 0 }: SimulationPort['runtime']) =>
  tasks.idle && Math.floor(nextTime / 1000) > Math.floor(world.now / 1000);

export interface RunLoopOptions {
  readonly wallClock: WallClock;
  readonly terminals: Terminals;
  /** The current simulation. It may be replaced while a slice runs. */
  readonly simulation: () => SimulationPort;
  /** Whether simulated time must stand still, whatever the speed. */
  readonly isFrozen: () => boolean;
  /** Whether a view update was throttled and still has to be sent. */
  readonly hasPendingView: () => boolean;
  /** Whether output is waiting for a write, whose end housekeeping would delay. */
  readonly isOutputHeld?: () => boolean;
  /** Called between two turns, just before the simulation runs. */
  readonly beforeRun: () => void;
  readonly afterSlice: () => void;
  /** Called with the state that each simulated second ends in. On a fast computer, one slice can span minutes. */
  readonly onSecond?: () => void;
  /** Called after a slice that left nothing to do. */
  readonly onIdle: () => void;
  /** Grades, saves and publishes. Deferred briefly while a command runs. */
  readonly housekeeping: () => void;
  /** Called with an unexpected error, after which the clock pauses. */
  readonly onError: (error: unknown) => void;
}

/**
 * Runs the simulation in short slices, so that the worker stays responsive. Simulated time follows the wall clock at the
 * chosen speed, and fast-forwards while a command is only waiting for time to pass.
 */
export class RunLoop {
  readonly #options: RunLoopOptions;
  readonly #gate: InputGate;
  readonly #pacer: Pacer;
  #running: Promise<void> | null = null;
  #stopped = false;
  #woken = false;
  #cancelSleep: (() => void) | null = null;
  #fastForwarding = false;
  #held = false;
  /** Simulated time until which the newest terminal may log in. */
  #loginEnd = 0;
  /** Simulated time at which the current command began to fast-forward. */
  #fastForwardStart: number | null = null;
  /** Wall-clock deadline of deferred housekeeping; null while none is deferred. */
  #housekeepingDue: number | null = null;
  /** Wall-clock time of the Enter that started the latest command. */
  #commandStartedAt = Number.NEGATIVE_INFINITY;

  constructor(options: RunLoopOptions) {
    this.#options = options;
    this.#gate = new InputGate(options.beforeRun);
    this.#pacer = new Pacer(options.wallClock.now(), 0);
  }

  get view(): Pick<ClockView, 'speed' | 'fastForwarding' | 'waitingFor'> {
    const [working] = this.#options.terminals.working;
    return {
      speed: this.#pacer.speed,
      fastForwarding: this.#fastForwarding,
      waitingFor: working ? `${working.machine}: ${working.command}` : null,
    };
  }

  get speed(): Speed {
    return this.#pacer.speed;
  }

  /** Whether the simulation is running, or is blocked in a turn that loads code. */
  get isInTurn(): boolean {
    return this.#gate.isRunning;
  }

  start(): void {
    this.#running ??= this.#run();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    this.wake();
    await this.#running;
  }

  /** Makes the loop run another iteration now instead of sleeping. */
  wake(): void {
    this.#woken = true;
    this.#cancelSleep?.();
  }

  /** Runs an action now or, if the simulation is running, as soon as it stops between two turns. */
  betweenTurns<R>(action: () => R | Promise<R>): Promise<R> {
    return this.#gate.betweenTurns(action);
  }

  setSpeed(speed: Speed): void {
    this.#pacer.setSpeed(speed, this.#options.wallClock.now(), this.#now);
    this.wake();
  }

  /** Stops or releases the clock without changing the speed that the user chose. Terminals still respond. */
  hold(held: boolean): void {
    this.#held = held;
    this.wake();
  }

  /** Runs to the next event that the stage shows, and pauses. */
  async step(): Promise<void> {
    this.setSpeed(0);
    const { runtime } = this.#options.simulation();
    const from = runtime.world;
    const isReplaced = () => this.#options.simulation().runtime !== runtime;
    const end = this.#options.wallClock.now() + STEP_WORK_MS_MAX;
    const isOver = () => {
      if (isReplaced()) return true;
      if (isEndOfSecond(runtime)) this.#options.onSecond?.();
      return this.#options.wallClock.now() >= end;
    };
    await this.#gate.run(
      runtime,
      from.now + STEP_MS_MAX,
      () => isOver() || (runtime.settled && hasNotableEvent(from, runtime.world)),
    );
    this.wake();
  }

  /** Restarts pacing from the current simulated time, after that time jumped or stood still. */
  rebase(): void {
    this.#pacer.rebase(this.#options.wallClock.now(), this.#now);
    this.wake();
  }

  /** Gives the next command a full fast-forward allowance. */
  resetFastForward(): void {
    this.#fastForwardStart = null;
  }

  /** A shell needs a few simulated milliseconds to start. Without them, its terminal would stay blank during a pause. */
  allowLogin(): void {
    this.#loginEnd = this.#now + LOGIN_MS_MAX;
  }

  noteCommandStart(): void {
    this.#commandStartedAt = this.#options.wallClock.now();
  }

  get #now(): number {
    return this.#options.simulation().runtime.world.now;
  }

  get #isLoggingIn(): boolean {
    return this.#options.terminals.isLoggingIn && this.#now < this.#loginEnd;
  }

  async #run(): Promise<void> {
    const { wallClock, afterSlice, onIdle, housekeeping, onError } = this.#options;
    while (!this.#stopped) {
      this.#woken = false;
      let hasMore = false;
      try {
        hasMore = await this.#runSlice();
        afterSlice();
        // Keystrokes that arrived during the slice come before housekeeping.
        await wallClock.yieldToEventLoop();
        const isHeld = this.#options.isOutputHeld?.() === true;
        const busy = hasMore || this.#woken || isHeld;
        if (!busy) onIdle();
        if (this.#isHousekeepingDue(busy, isHeld && !hasMore)) housekeeping();
      } catch (error) {
        onError(error);
        this.setSpeed(0);
      }
      if (!hasMore && !this.#woken) await this.#sleep();
    }
  }

  /** The user is waiting for the prompt, so housekeeping runs after the command, or once its deadline has passed. */
  #isHousekeepingDue(busy: boolean, awaitsWrite: boolean): boolean {
    // A world's first view asks every service, which takes far longer than the rest of a login.
    if (busy && this.#isLoggingIn) return false;

    const now = this.#options.wallClock.now();
    this.#housekeepingDue ??= now + HOUSEKEEPING_DELAY_MS_MAX;
    const deadline = this.#housekeepingDue + (awaitsWrite ? WRITE_DELAY_MS_MAX : 0);
    if ((busy || now < this.#commandStartedAt + PAINTING_MS) && now < deadline) return false;
    this.#housekeepingDue = null;
    return true;
  }

  /** Returns whether the slice ended with work left to do. */
  async #runSlice(): Promise<boolean> {
    const { wallClock, isFrozen, terminals } = this.#options;
    if (isFrozen()) return false;
    const simulation = this.#options.simulation();
    const { runtime } = simulation;
    const end = Math.max(wallClock.now() + SLICE_MS, this.#commandStartedAt + ENTER_SLICE_MS);
    const isOver = () => {
      if (this.#options.simulation() !== simulation) return true;
      if (isEndOfSecond(runtime)) this.#options.onSecond?.();
      return wallClock.now() >= end || isFrozen();
    };
    if (this.speed === 0 && this.#isLoggingIn) {
      await this.#gate.run(runtime, this.#loginEnd, () => isOver() || !terminals.isLoggingIn);
      return true;
    }

    const mayFastForward = () => this.#mayFastForward(runtime.world.now);
    this.#fastForwarding = mayFastForward();
    if (!this.#fastForwarding) {
      if (this.#held) this.#pacer.rebase(wallClock.now(), runtime.world.now);
      const due = this.#held ? runtime.world.now : this.#pacer.due(wallClock.now(), runtime.world.now);
      const outcome = await this.#gate.run(runtime, due, isOver);
      if (outcome === 'stopped') return true;
      // A command that has just started runs in this slice, so that its output is sent with the echo of Enter.
      if (!mayFastForward()) return false;
    }
    const outcome = await this.#gate.run(runtime, Number.POSITIVE_INFINITY, () => isOver() || !mayFastForward());
    this.#pacer.rebase(wallClock.now(), runtime.world.now);
    this.#fastForwarding = outcome === 'stopped' && mayFastForward();
    return outcome === 'stopped';
  }

  /** True while a command is waiting for simulated time and no terminal runs a real-time program such as `ping`. */
  #mayFastForward(now: number): boolean {
    const { terminals } = this.#options;
    const { states } = terminals;
    if (this.#held || this.#pacer.speed === 0 || !states.includes('work') || states.includes('realtime')) {
      this.#fastForwardStart = null;
      return false;
    }
    if (terminals.working.every(({ blockedSince = now }) => now - blockedSince >= BLOCKED_MS_MAX)) return false;
    this.#fastForwardStart ??= now;
    return now - this.#fastForwardStart < FAST_FORWARD_MS_MAX;
  }

  /** Sleeps until the next event is due, the view needs an update, or `wake` is called. */
  async #sleep(): Promise<void> {
    const { wallClock, simulation, isFrozen, hasPendingView } = this.#options;
    const next = isFrozen() || this.#held ? undefined : simulation().runtime.nextTime;
    const wait = next === undefined ? IDLE_MS_MAX : this.#pacer.wait(next, this.#now);
    const longest = hasPendingView() || this.#housekeepingDue !== null || this.#pacer.speed > 1 ? VIEW_MS : IDLE_MS_MAX;
    const { done, wake } = wallClock.sleep(Math.min(Math.max(wait, 1), longest));
    this.#cancelSleep = wake;
    await done;
    this.#cancelSleep = null;
  }
}
