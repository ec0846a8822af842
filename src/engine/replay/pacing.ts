import type { Millis } from '../../world/time';
import type { TerminalPort } from '../ports';
import { type Cue, READING, type TerminalMonitor } from './cues';
import type { Branch, InputAction, Instant } from './input-log';
import type { ReplayClock } from './replay-clock';

/**
 * When a replay delivers each action. In every mode the recorded time passes between two actions, except before an early interrupt.
 *
 * - `recorded`: nothing more. This is exact in the release that wrote the log.
 * - `paced`: an action also waits until the terminals are where they were, and then for the user's pause.
 * - `patient`: as `paced`, with a longer pause after every command, for a cluster that has become slower to react.
 */
export type Pacing = 'recorded' | 'paced' | 'patient';

/** A terminal of the replay, by the number that it has in the log. */
export interface PacedTerminal {
  readonly port: TerminalPort & { readonly number: number };
}

/** How long an action waits for a terminal, beyond a multiple of the time that the recorded command had. */
export const PATIENCE_MS = 120_000;
/** The same where the user may have acted during the command on purpose. */
const SHORT_PATIENCE_MS = 5_000;
/** A hanging command is fast-forwarded for up to an hour; waiting several times as long again would only cost processor time. */
const PATIENCE_MS_MAX = 1_200_000;
const EXTRA_PAUSE_MS = { min: 5_000, max: 120_000 };

/** What a terminal must be doing before an action is delivered. */
interface Condition {
  readonly terminal: number;
  /** The time that is still missing; Infinity until the terminal's activity changes. */
  readonly missing: () => Millis;
  readonly patience: Millis;
}

/** These are logged whenever the page or the engine does them, whatever the terminals are doing. */
const AUTOMATIC: readonly InputAction['kind'][] = ['size', 'release', 'reached', 'language', 'withhold'];

const isInterrupt = (action: InputAction | null) => action?.kind === 'keys' && /[\x03\x1a\x1c]/.test(action.data);

const startsWork = (action: InputAction) => action.kind !== 'keys' || /[\r\n]/.test(action.data);

/** Holds back the actions of one branch until the programs that they were meant for are ready. */
export class InputPacer {
  readonly #pacing: Pacing;
  readonly #branch: Branch;
  readonly #clock: ReplayClock;
  readonly #monitor: TerminalMonitor;
  readonly #terminals: ReadonlyMap<number, PacedTerminal>;
  /** Terminals that the cues so far leave waiting for keys. */
  readonly #reading = new Set<number>();
  /** Terminals that were waited for in vain. They are not waited for again until they read. */
  readonly #stuck = new Set<number>();
  /** Recorded time of each terminal's last Enter, and of its last entry in the whole branch. */
  readonly #enteredAt = new Map<number, Millis>();
  readonly #lastUsedAt = new Map<number, Millis>();
  #previous: { readonly time: Millis; readonly startedWork: boolean } | null = null;

  constructor(
    pacing: Pacing,
    branch: Branch,
    clock: ReplayClock,
    monitor: TerminalMonitor,
    terminals: ReadonlyMap<number, PacedTerminal>,
  ) {
    this.#pacing = pacing;
    this.#branch = branch;
    this.#clock = clock;
    this.#monitor = monitor;
    this.#terminals = terminals;
    for (const { time, deed } of branch.entries) if ('terminal' in deed) this.#lastUsedAt.set(deed.terminal, time);
  }

  /** Whether the log says that a terminal's shell had not ended. A log without cues is taken to say so. */
  wasOpen(terminal: number): boolean {
    return this.#branch.release === undefined || this.#reading.has(terminal);
  }

  /**
   * When an action that was recorded for `due` has to come instead. An interrupt comes sooner if its program has started sooner,
   * or that program might finish first. Runs the simulation until that is known.
   */
  async earliest(action: InputAction | null, { cues = [] }: Instant, due: Millis): Promise<Millis> {
    if (this.#pacing !== 'paced' || action?.kind !== 'keys' || !isInterrupt(action)) return due;
    const [, program, age = 0] = cues.find(([terminal]) => terminal === action.terminal) ?? [];
    if (!program) return due;
    const startedAt = () => {
      const { activity, since } = this.#activityOf(action.terminal);
      return activity === program ? since : undefined;
    };
    await this.#clock.run(due, () => startedAt() !== undefined);
    return Math.max(Math.min((startedAt() ?? due) + age, due), this.#clock.now);
  }

  /**
   * Waits until `action` is due; null stands for the end of the branch. Returns false if the action comes too early, which
   * only happens with `recorded` pacing.
   */
  async waitFor(action: InputAction | null, { time, cues = [] }: Instant): Promise<boolean> {
    for (const terminal of this.#stuck)
      if (this.#activityOf(terminal).activity === READING) this.#stuck.delete(terminal);
    const hasCues = this.#branch.release !== undefined;
    const isAutomatic = action !== null && AUTOMATIC.includes(action.kind);
    const conditions = hasCues ? this.#fromCues(cues, time) : isAutomatic ? [] : this.#guessed(action, time);
    const unmet = conditions.filter(({ terminal, missing }) => !this.#stuck.has(terminal) && missing() > 0);
    if (this.#pacing === 'recorded') return unmet.length === 0;
    let wasLate = false;
    for (const condition of unmet) wasLate = (await this.#meet(condition)) || wasLate;
    if (isAutomatic) return true;
    // Without cues the pause after a command is unknown, but it was no longer than the time since the previous action.
    const needsPause = (wasLate && !hasCues) || (this.#pacing === 'patient' && this.#previous?.startedWork);
    if (needsPause && !this.#interruptsWork(action)) {
      const gap = time - (this.#previous?.time ?? time);
      await this.#clock.wait(Math.min(Math.max(gap, EXTRA_PAUSE_MS.min), EXTRA_PAUSE_MS.max));
    }
    this.#previous = { time, startedWork: action !== null && startsWork(action) };
    if (action && 'terminal' in action && startsWork(action)) this.#enteredAt.set(action.terminal, time);
    return true;
  }

  /** A pause before such an action would let the command finish. */
  #interruptsWork(action: InputAction | null): boolean {
    return (
      action?.kind === 'keys' && isInterrupt(action) && this.#terminals.get(action.terminal)?.port.state === 'work'
    );
  }

  async #meet({ terminal, missing, patience }: Condition): Promise<boolean> {
    const end = this.#clock.now + Math.min(patience, PATIENCE_MS_MAX);
    while (missing() > 0 && this.#clock.now < end) {
      const left = end - this.#clock.now;
      if (Number.isFinite(missing())) await this.#clock.wait(Math.min(missing(), left));
      else await this.#clock.wait(left, () => Number.isFinite(missing()));
    }
    if (missing() === 0) return true;
    this.#stuck.add(terminal);
    return false;
  }

  #activityOf(terminal: number) {
    return this.#monitor.activityOf(this.#terminals.get(terminal)?.port.number ?? -1);
  }

  /** Recorded time that the terminal's current command has had. */
  #elapsed(terminal: number, time: Millis): Millis {
    return time - (this.#enteredAt.get(terminal) ?? time);
  }

  #fromCues(cues: readonly Cue[], time: Millis): Condition[] {
    const unchanged = [...this.#reading].filter((terminal) => !cues.some(([cued]) => cued === terminal));
    for (const [terminal, activity] of cues) {
      if (activity === READING) this.#reading.add(terminal);
      else this.#reading.delete(terminal);
    }
    return [...unchanged.map((terminal): Cue => [terminal, READING, 0]), ...cues].map(([terminal, wanted, age]) => ({
      terminal,
      patience: PATIENCE_MS + 4 * this.#elapsed(terminal, time),
      missing: () => {
        const { activity, since } = this.#activityOf(terminal);
        if (activity === wanted) return since === undefined ? 0 : Math.max(since + age - this.#clock.now, 0);
        // A program that has finished sooner than it did then cannot be waited for.
        const isPast = activity === null || (activity === READING && wanted !== null);
        return isPast ? 0 : Number.POSITIVE_INFINITY;
      },
    }));
  }

  /**
   * Conditions for a log without cues. The page fast-forwards while a command works, so users nearly always act after it has
   * finished. They do act beside programs that run in real time, such as ping, and they interrupt those.
   */
  #guessed(action: InputAction | null, time: Millis): Condition[] {
    const isPatient = this.#pacing === 'patient';
    return [...this.#terminals].map(([terminal, { port }]) => {
      const isTarget = action?.kind === 'keys' && action.terminal === terminal;
      const isInterrupted = isTarget && isInterrupt(action);
      const mustRead = (isTarget || isPatient) && !isInterrupted;
      // The page opens a new terminal on a machine when a reboot or a logout has ended the old one.
      const mustClose =
        action?.kind === 'open' && action.machine === port.machine && (this.#lastUsedAt.get(terminal) ?? 0) < time;
      const isReady = () => {
        const { state } = port;
        if (mustClose) return state === 'closed';
        if (state === 'realtime') return !mustRead;
        // A sleep lasts as long in every release, so a user who interrupted one meant that sleep.
        return state !== 'work' || (isInterrupted && this.#activityOf(terminal).activity === 'sleep');
      };
      const elapsed = this.#elapsed(terminal, time);
      return {
        terminal,
        patience: mustRead || mustClose || isPatient ? PATIENCE_MS + 4 * elapsed : SHORT_PATIENCE_MS + 2 * elapsed,
        missing: () => (isReady() ? 0 : Number.POSITIVE_INFINITY),
      };
    });
  }
}
