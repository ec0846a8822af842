import type { Patches } from '../../kernel/patches';
import { RELEASE, UNVERSIONED_RELEASE } from '../../kernel/release';
import type { Runtime } from '../../kernel/runtime';
import type { Withheld } from '../../lab/grading/display';
import type { Visit } from '../../programs/network/browser/page';
import type { Resumption } from '../../shell/resumption';
import type { Language } from '../../text/translated';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { SimulationPort, TerminalEvents, TerminalPort } from '../ports';
import type { FaultRequest } from '../protocol';
import type { Upload } from '../terminals/transfer-types';
import { type Cue, TerminalMonitor } from './cues';
import type { RecordedOutcome } from './outcome';

/**
 * Everything that reaches a simulation from outside. Within one release, the start world and these actions determine the
 * present world exactly. Terminals are numbered in the order in which they were opened.
 */
export type InputAction =
  | {
      readonly kind: 'open';
      readonly terminal: number;
      readonly machine: string;
      readonly columns: number;
      readonly rows: number;
      /** After an undo or a redo. */
      readonly resumption?: Resumption;
    }
  | { readonly kind: 'close'; readonly terminal: number }
  | { readonly kind: 'keys'; readonly terminal: number; readonly data: string }
  | { readonly kind: 'size'; readonly terminal: number; readonly columns: number; readonly rows: number }
  /** Flow control: output was paused after this many characters, because the screen could not keep up. */
  | { readonly kind: 'hold'; readonly terminal: number; readonly characters: number }
  /** Flow control: output was resumed. */
  | { readonly kind: 'release'; readonly terminal: number }
  /** A page load in the browser panel; null stops the current one. */
  | { readonly kind: 'visit'; readonly visit: Visit | null }
  /** A file from the user's computer, for the directory of that terminal's shell. */
  | ({ readonly kind: 'upload'; readonly terminal: number } & Upload)
  | { readonly kind: 'fault'; readonly request: FaultRequest }
  /** Only outside labs. */
  | { readonly kind: 'customers'; readonly running: boolean }
  /** Latched goals that the engine saw met. This is a claim, not input: a replay checks it. */
  | { readonly kind: 'reached'; readonly lab: string; readonly goals: readonly string[] }
  | { readonly kind: 'answer'; readonly goal: string; readonly text: string }
  /** The student has finished a lab that is graded at its end. */
  | { readonly kind: 'finish' }
  /** From here on `lab finish` is refused, or without `why` accepted again. */
  | { readonly kind: 'withhold'; readonly why?: Withheld }
  /** The page's language, which the `lab` command answers in. It is the first action of every branch. */
  | { readonly kind: 'language'; readonly language: Language };

/** A point between two turns of a simulation. */
export interface Instant {
  readonly time: Millis;
  /** Turns since the previous action. If omitted, everything due at `time` has happened. */
  readonly steps?: number;
  /** Terminals whose activity has changed since the previous action. */
  readonly cues?: readonly Cue[];
}

export interface Entry extends Instant {
  /** Stored under this name in links and in the browser. */
  readonly deed: InputAction;
}

/** Identifies a start world, so that it can be built again. */
export interface Start {
  readonly lab: string | null;
  readonly world: string;
  readonly seed: number;
  /** Absent for the course's tools. */
  readonly tools?: World['tools'];
  /** The revision of an imported lab that the work began in. A built-in lab's is that of the first branch's release. */
  readonly revision?: string;
  /** The hash of that revision's start. Both stay when the work moves to a corrected lab. */
  readonly setup?: string;
  /** Outside labs: the user's own machines. `world` is then only their name. */
  readonly site?: World['ownSite'];
  /** In a lab with steps: the parts that the student went through on these machines, the first first. */
  readonly earlier?: EarlierWork[];
  /** The run came from a link and can't be handed in. Marked at the start, so that every fork of it has the mark. */
  readonly shared?: boolean;
  /** The run was continued from a backup. It counts, and the instructor is told. */
  readonly restored?: boolean;
}

/** A part of a lab with steps, up to the moment when the student went on. */
export interface EarlierWork {
  readonly start: Omit<Start, 'earlier' | 'site'>;
  /** Of the first leg. */
  readonly release?: string;
  /** Compressed, since every later result has them again. */
  readonly legs: string;
  readonly worldPrint: string;
  readonly outcome: RecordedOutcome;
}

/** The world that a branch begins in. */
export type Origin =
  | { readonly start: Start }
  /** Imported or saved without its log. */
  | { readonly world: World }
  /** A moment of another branch with its terminals closed. After an undo, `patches` restore the shell history. */
  | { readonly from: Moment; readonly patches?: Patches };

/** The actions between two jumps (undo, fork, reload). */
export interface Branch {
  origin: Origin;
  readonly entries: Entry[];
  /** The release that the work was done in. Logs from before 0.2.0 have neither this nor cues. */
  readonly release?: string;
}

/** A point that a replay can reach again. */
export interface Moment extends Instant {
  readonly branch: Branch;
  /** The number of the branch's entries that lie before it. */
  readonly entries: number;
}

/** The branches that lead to a moment, oldest first. */
export function branchesOf({ branch }: Moment): [Branch, ...Branch[]] {
  return 'from' in branch.origin ? [...branchesOf(branch.origin.from), branch] : [branch];
}

/** Whether a branch leads back to a world without a log, or to a shared link. Such a run can't be handed in. */
export function isCopy({ origin }: Branch): boolean {
  return 'from' in origin ? isCopy(origin.from.branch) : 'world' in origin || origin.start.shared === true;
}

/** The time of the start world that a branch leads back to; 0 if it began in a world from elsewhere. */
export function beginningOf({ origin, entries }: Branch): Millis {
  if ('from' in origin) return beginningOf(origin.from.branch);
  return ('start' in origin && entries[0]?.time) || 0;
}

/** Whether a branch leads back to a start world without any command, answer or fault in between. */
export function isUntouched({ origin, entries }: Branch, count = entries.length): boolean {
  const isWork = ({ deed }: Entry) =>
    deed.kind === 'fault' || deed.kind === 'answer' || (deed.kind === 'keys' && /[\r\n]/.test(deed.data));
  if (entries.some((entry, at) => at < count && isWork(entry))) return false;
  return 'from' in origin
    ? isUntouched(origin.from.branch, origin.from.entries)
    : 'start' in origin && !origin.start.earlier;
}

export const releaseOf = ({ release }: { readonly release?: string }): string => release ?? UNVERSIONED_RELEASE;

/** Records the input of one simulation. */
export class InputLog {
  readonly branch: Branch;
  readonly monitor = new TerminalMonitor();
  readonly #simulation: SimulationPort;
  #terminals = 0;
  #lastSteps = 0;
  #lastTime = 0;

  constructor(simulation: SimulationPort, origin: Origin, release = RELEASE) {
    this.#simulation = simulation;
    this.branch = { origin, entries: [], release };
  }

  get #runtime(): Runtime {
    return this.#simulation.runtime;
  }

  get #instant(): Instant {
    const { settled, world, steps } = this.#runtime;
    const cues = this.monitor.changes(this.#lastTime, world.now);
    return { time: world.now, ...(!settled && { steps: steps - this.#lastSteps }), ...(cues.length > 0 && { cues }) };
  }

  /** The present. Only valid between two turns. */
  get moment(): Moment {
    return { branch: this.branch, entries: this.branch.entries.length, ...this.#instant };
  }

  /** Logs an action that is about to be performed. Only valid between two turns. */
  write(action: InputAction): void {
    const instant = this.#instant;
    this.branch.entries.push({ ...instant, deed: action });
    this.monitor.markLogged(instant.cues ?? []);
    this.#lastSteps = this.#runtime.steps;
    this.#lastTime = instant.time;
  }

  /** Opens a terminal whose input is logged. */
  openTerminal(
    machine: string,
    columns: number,
    rows: number,
    events: TerminalEvents,
    resumption?: Resumption,
  ): TerminalPort & { readonly number: number } {
    const terminal = this.#terminals++;
    this.write({ kind: 'open', terminal, machine, columns, rows, ...(resumption && { resumption }) });
    let characters = 0;
    const output = (data: string) => {
      characters += data.length;
      this.monitor.noteOutput(terminal, this.#runtime.world.now);
      events.output(data);
    };
    const port = this.#simulation.openTerminal(machine, columns, rows, { ...events, output }, resumption);
    this.monitor.add(terminal, port);
    const write = this.write.bind(this);
    return {
      number: terminal,
      machine,
      get state() {
        return port.state;
      },
      get reader() {
        return port.reader;
      },
      get command() {
        return port.command;
      },
      get job() {
        return port.job;
      },
      get blockedSince() {
        return port.blockedSince;
      },
      get shell() {
        return port.shell;
      },
      get resumption() {
        return port.resumption;
      },
      input(data) {
        write({ kind: 'keys', terminal, data });
        port.input(data);
      },
      resize(columns, rows) {
        write({ kind: 'size', terminal, columns, rows });
        port.resize(columns, rows);
      },
      pauseOutput: (paused) => {
        // Output is paused in the middle of a turn, where only the character count identifies the point.
        if (paused)
          this.branch.entries.push({ time: this.#runtime.world.now, deed: { kind: 'hold', terminal, characters } });
        else write({ kind: 'release', terminal });
        port.pauseOutput(paused);
      },
      close() {
        write({ kind: 'close', terminal });
        port.close();
      },
    };
  }
}
