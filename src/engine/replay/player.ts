import { isTerminalLocked, LockedError, requireUnlocked } from '../../kernel/locks';
import { entryOf } from '../../kernel/records';
import { isBefore } from '../../kernel/release';
import { recordReached } from '../../lab/grading/reached';
import type { LabHost } from '../../lab/lab-command';
import { recordAnswer } from '../../simulation/answers';
import { finishWork } from '../../simulation/deadline';
import type { Language } from '../../text/translated';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { pendingWorkIn } from '../exam/pending-work';
import { setCustomers } from '../orders/customers';
import type { LabPort, SimulationPort } from '../ports';
import { injectFault } from '../timeline/fault-label';
import {
  type Branch,
  type InputAction,
  InputLog,
  type Instant,
  type Moment,
  type Origin,
  releaseOf,
} from './input-log';
import type { LatchedGoals } from './latched-goals';
import { InputPacer, PATIENCE_MS, type PacedTerminal, type Pacing } from './pacing';
import { ReplayClock } from './replay-clock';
import type { Stage } from './stage';

/** The log is damaged: no release could have written it. */
export class ReplayError extends Error {}

/** Watches a replay. What it throws ends the replay. */
export interface ReplayObserver {
  /** Called for each branch. */
  onSimulation?(simulation: SimulationPort): void;
  /** Called between any two turns. */
  onWorld?(world: World): void;
  /** Called before an action is performed. */
  onAction?(action: InputAction, world: World): void;
  onOutput?(terminal: number, data: string, world: World): void;
}

export interface PlayerOptions {
  readonly stage: Stage;
  readonly pacing: Pacing;
  readonly observers: readonly ReplayObserver[];
  readonly lab: LabPort | null;
  readonly latched: LatchedGoals | null;
}

type OpenAction = Extract<InputAction, { kind: 'open' }>;

interface Terminal extends PacedTerminal {
  opening: OpenAction;
  /** Its machine did not come back when it was waited for. */
  isLost?: boolean;
}

const GOAL_POLL_MS = 2_000;
/** Since then, `lab finish` stops at unfinished work. */
const FIRST_RELEASE_THAT_ASKS = '2.0.0';

/** Performs the actions of one branch in a new simulation, and logs them again with the times that they have now. */
export class Player {
  readonly simulation: SimulationPort;
  readonly log: InputLog;
  readonly clock: ReplayClock;
  /** False once an action was delivered before its terminal, machine or goal was ready. */
  isInStep = true;
  #to: Moment;
  #played = 0;
  readonly #options: PlayerOptions;
  readonly #pacer: InputPacer;
  readonly #terminals = new Map<number, Terminal>();
  #withheld: LabHost['withheld'];
  #language: Language = 'en';
  #recordedTime: Millis;
  #lastSteps = 0;

  /** `origin` describes `world` for the new log. */
  constructor(to: Moment, world: World, origin: Origin, options: PlayerOptions) {
    const { stage, pacing, observers, latched } = options;
    this.#to = to;
    this.#options = options;
    this.simulation = stage.factory.run(world, this.#labHost());
    this.log = new InputLog(this.simulation, origin, releaseOf(to.branch));
    this.clock = new ReplayClock(this.simulation.runtime, (seen) => {
      latched?.observe(seen);
      for (const observer of observers) observer.onWorld?.(seen);
    });
    this.#pacer = new InputPacer(pacing, to.branch, this.clock, this.log.monitor, this.#terminals);
    this.#recordedTime = startTimeOf(to.branch) ?? world.now;
    for (const observer of observers) observer.onSimulation?.(this.simulation);
  }

  get #world(): World {
    return this.simulation.runtime.world;
  }

  get #mayWait(): boolean {
    return this.#options.pacing !== 'recorded';
  }

  /**
   * Plays the branch up to its moment, or on to a later one. Throws ReplayError, or LockedError if it uses what the lab
   * locks.
   */
  async play(to = this.#to): Promise<void> {
    const entries = to.branch.entries.slice(this.#played, to.entries);
    this.#to = to;
    this.#played = to.entries;

    for (const entry of entries) {
      if (entry.deed.kind === 'hold') continue;
      await this.#reach(entry.deed, entry);
      await this.#perform(entry.deed);
      this.#lastSteps = this.simulation.runtime.steps;
    }
    await this.#reach(null, this.#to);
  }

  /** Latches the goals that the log has claimed and that the replay has met since. */
  async latch(probePast = false): Promise<void> {
    const { latched } = this.#options;
    const goals = await latched?.find(this.#world, { probePast });
    if (!latched || !goals?.length) return;
    this.log.write({ kind: 'reached', lab: latched.lab, goals });
    this.simulation.runtime.transact((world) => recordReached(world, latched.lab, goals));

    // Another goal may have been waiting for one of these.
    latched.observe(this.#world);
    await this.latch();
  }

  async #reach(action: InputAction | null, instant: Instant): Promise<void> {
    const { runtime } = this.simulation;
    const { time, steps } = instant;
    if (!(time >= this.#recordedTime)) throw new ReplayError(`time goes back from ${this.#recordedTime} to ${time} ms`);
    const recordedDue = this.clock.now + time - this.#recordedTime;
    const due = await this.#pacer.earliest(action, instant, recordedDue);
    // Time that is left out here passes before the next action.
    this.#recordedTime = time - (recordedDue - due);
    await this.clock.run(
      due,
      () => steps !== undefined && this.clock.now >= due && runtime.steps - this.#lastSteps >= steps,
    );
    if (!(await this.#pacer.waitFor(action, instant))) this.isInStep = false;
    // The next command may undo what a goal asks for.
    if (action?.kind !== 'reached' && (action?.kind !== 'keys' || action.data.includes('\r'))) await this.latch();
  }

  async #perform(action: InputAction): Promise<void> {
    const { runtime } = this.simulation;
    if (action.kind === 'open') return this.#open(action);
    if (action.kind === 'reached') return this.#checkClaim(action.goals);
    if (action.kind === 'keys' || action.kind === 'upload') await this.#reopenIfClosed(action.terminal);
    this.#announce(action);
    if ('terminal' in action) return this.#sendToTerminal(action);
    this.log.write(action);
    switch (action.kind) {
      case 'visit':
        void (await import('../terminals/page-loads')).beginVisit(this.simulation, action.visit);
        break;
      case 'fault':
        requireUnlocked(this.#world, 'faults');
        runtime.transact((world) => injectFault(world, action.request));
        break;
      case 'customers':
        if (this.#world.lab) throw new ReplayError('a lab has no customers');
        void setCustomers(runtime, action.running);
        break;
      case 'answer': {
        const goal = this.#options.lab?.goals.find(({ id }) => id === action.goal);
        if (goal) runtime.transact((world) => recordAnswer(world, goal, action.text));
        break;
      }
      case 'withhold':
        this.#withheld = action.why;
        break;
      case 'finish':
        runtime.transact(finishWork);
        break;
      case 'language':
        this.#language = action.language;
    }
  }

  #announce(action: InputAction): void {
    for (const observer of this.#options.observers) observer.onAction?.(action, this.#world);
  }

  /** The user saw these goals met before going on, so the replay waits for them too. */
  async #checkClaim(goals: readonly string[]): Promise<void> {
    const { latched } = this.#options;
    const isPending = () => goals.some((goal) => latched?.isWanted(goal));
    latched?.want(goals);
    await this.latch(true);
    for (let waited = 0; this.#mayWait && isPending() && waited < PATIENCE_MS; waited += GOAL_POLL_MS) {
      await this.clock.wait(GOAL_POLL_MS);
      await this.latch();
    }
    if (isPending()) this.isInStep = false;
  }

  #sendToTerminal(action: Exclude<Extract<InputAction, { terminal: number }>, OpenAction>): void | Promise<void> {
    const terminal = this.#terminals.get(action.terminal);
    if (!terminal) throw new ReplayError(`terminal ${action.terminal} was never opened`);
    switch (action.kind) {
      case 'keys':
        if (isTerminalLocked(this.#world, terminal.opening.machine)) throw new LockedError('host');
        terminal.port.input(action.data);
        break;
      case 'upload':
        return this.#upload(terminal, action);
      case 'size':
        terminal.opening = { ...terminal.opening, columns: action.columns, rows: action.rows };
        terminal.port.resize(action.columns, action.rows);
        break;
      case 'release':
        terminal.port.pauseOutput(false);
        break;
      case 'close':
        terminal.port.close();
    }
  }

  async #upload({ port }: Terminal, action: Extract<InputAction, { kind: 'upload' }>): Promise<void> {
    const { upload } = await import('../terminals/transfers');
    const { problem } = upload(this.simulation.runtime, port.shell, action, () =>
      this.log.write({ ...action, terminal: port.number }),
    );
    if (problem === 'locked') throw new LockedError('host');
    // Only uploads that succeeded are logged.
    if (problem !== null) this.isInStep = false;
  }

  /** A reboot or a fence may now come later than it did, and end a terminal that the user opened after it. */
  async #reopenIfClosed(number: number): Promise<void> {
    const terminal = this.#terminals.get(number);
    if (terminal?.port.state !== 'closed' || terminal.isLost || !this.#pacer.wasOpen(number)) return;
    this.isInStep = false;
    if (!this.#mayWait) return;
    await this.#open({ ...terminal.opening, resumption: undefined });
    await this.clock.wait(PATIENCE_MS, () => this.#terminals.get(number)?.port.state !== 'work');
  }

  async #open(opening: OpenAction): Promise<void> {
    const { terminal, machine, columns, rows, resumption } = opening;
    if (resumption?.watcher && isTerminalLocked(this.#world, machine)) throw new LockedError('host');
    // The page only opens terminals on running machines.
    const isRunning = () => entryOf(this.#world.machines, machine)?.power === 'running';
    if (this.#mayWait && !isRunning()) await this.clock.wait(PATIENCE_MS, isRunning);
    if (!isRunning()) this.isInStep = false;
    this.#announce(opening);
    // Flow control counts characters of the recorded output, so it only serves an exact replay.
    const holds = this.#to.branch.entries.flatMap(({ deed }) =>
      !this.#mayWait && deed.kind === 'hold' && deed.terminal === terminal ? [deed.characters] : [],
    );
    let characters = 0;
    const output = (data: string) => {
      for (const observer of this.#options.observers) observer.onOutput?.(terminal, data, this.#world);
      characters += data.length;
      if (holds[0] !== characters) return;
      holds.shift();
      port.pauseOutput(true);
    };
    const port = this.log.openTerminal(machine, columns, rows, { output, offer: () => {} }, resumption);
    this.#terminals.set(terminal, { port, opening, isLost: !isRunning() });
  }

  /** Serves the `lab` command. `lab start` and `lab reset` do nothing here, because they ended the recorded branch. */
  #labHost(): LabHost {
    const player = this;
    const { lab, stage } = this.#options;
    return {
      get language() {
        return player.#language;
      },
      get withheld() {
        return player.#withheld;
      },
      labs: stage.labs.labs.filter(({ part }) => !part),
      open: lab,
      // A student who was never asked has finished, and their result must not be left open.
      pendingWork: () =>
        isBefore(releaseOf(this.#to.branch), FIRST_RELEASE_THAT_ASKS) ? [] : pendingWorkIn(this.simulation.processes),
      grade: async () => (await lab?.grade(this.#world)) ?? [],
      hint: async (goal, step) => (await lab?.hint(this.#world, goal, step)) ?? null,
      start: () => {},
      reset: () => {},
    };
  }
}

/** The time of the world that a branch began in. A start world's clock differs between releases, so times count from here. */
export function startTimeOf({ entries: [first] }: Pick<Branch, 'entries'>): Millis | undefined {
  return first?.deed.kind === 'language' ? first.time : undefined;
}
