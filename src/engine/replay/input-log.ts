import type { Patches } from 'mutative';
import type { Runtime } from '../../kernel/runtime';
import type { Visit } from '../../programs/network/browser/page';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Language, SimulationPort, TerminalEvents, TerminalPort } from '../ports';
import type { FaultRequest } from '../protocol';

/**
 * All that reaches a simulation from outside. With the world it began in, the present world follows from these to the
 * byte (replay.ts). Terminals are numbered in the order in which they were opened.
 */
export type InputAction =
  | {
      readonly kind: 'open';
      readonly terminal: number;
      readonly machine: string;
      readonly columns: number;
      readonly rows: number;
    }
  | { readonly kind: 'close'; readonly terminal: number }
  | { readonly kind: 'keys'; readonly terminal: number; readonly data: string }
  | { readonly kind: 'size'; readonly terminal: number; readonly columns: number; readonly rows: number }
  /** The screen couldn't keep up when so many characters had been written: programs wait from there on ... */
  | { readonly kind: 'hold'; readonly terminal: number; readonly characters: number }
  /** ... until here. */
  | { readonly kind: 'release'; readonly terminal: number }
  /** Of the browser panel; null stops what it is loading. */
  | { readonly kind: 'visit'; readonly visit: Visit | null }
  | { readonly kind: 'fault'; readonly request: FaultRequest }
  | { readonly kind: 'reached'; readonly lab: string; readonly goals: readonly string[] }
  | { readonly kind: 'answer'; readonly goal: string; readonly text: string }
  /** Of the page: what the `lab` command answers in. */
  | { readonly kind: 'language'; readonly language: Language };

/** Between two turns of a simulation. */
interface Instant {
  readonly time: Millis;
  /** Turns since the deed before; absent: all that belongs to this time has happened. */
  readonly steps?: number;
}

export interface Entry extends Instant {
  readonly deed: InputAction;
}

/** How to make a start world anew. */
export interface Start {
  readonly lab: string | null;
  readonly world: string;
  readonly seed: number;
}

/** The world that a branch begins in. */
export type Origin =
  | { readonly start: Start }
  /** From a file, or saved by a release that kept no log. */
  | { readonly world: World }
  /**
   * Where another branch was, without its terminals: as they left it, or, where somebody went back in time, as `patches`
   * say.
   */
  | { readonly from: Moment; readonly patches?: Patches };

/** What was done from one jump (undo, fork, reload) to the next. */
export interface Branch {
  origin: Origin;
  readonly entries: Entry[];
}

/** A moment that can be reached again by a replay. */
export interface Moment extends Instant {
  readonly branch: Branch;
  /** How many deeds had been done. */
  readonly entries: number;
}

/** Writes down what is done to a simulation. */
export class InputLog {
  readonly branch: Branch;
  readonly #simulation: SimulationPort;
  #terminals = 0;
  #steps = 0;

  constructor(simulation: SimulationPort, origin: Origin) {
    this.#simulation = simulation;
    this.branch = { origin, entries: [] };
  }

  get #runtime(): Runtime {
    return this.#simulation.runtime;
  }

  get #instant(): Instant {
    const { settled, world, steps } = this.#runtime;
    return settled ? { time: world.now } : { time: world.now, steps: steps - this.#steps };
  }

  /** Now; asked between two turns. */
  get moment(): Moment {
    return { branch: this.branch, entries: this.branch.entries.length, ...this.#instant };
  }

  /** Notes what is about to be done, between two turns. */
  write(deed: InputAction): void {
    this.branch.entries.push({ ...this.#instant, deed });
    this.#steps = this.#runtime.steps;
  }

  /** Opens a terminal of which all is written down that comes from outside. */
  openTerminal(machine: string, columns: number, rows: number, events: TerminalEvents): TerminalPort {
    const terminal = this.#terminals++;
    this.write({ kind: 'open', terminal, machine, columns, rows });
    let characters = 0;
    const port = this.#simulation.openTerminal(machine, columns, rows, {
      ...events,
      output: (data) => {
        characters += data.length;
        events.output(data);
      },
    });
    const write = this.write.bind(this);
    return {
      machine,
      get state() {
        return port.state;
      },
      get command() {
        return port.command;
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
        // Programs are stopped while they write: the middle of a turn is named by what they had written.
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
