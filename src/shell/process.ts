import type { Attempt } from '../kernel/trace';
import type { Translated } from '../text/translated';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import type { Resident } from './memory';

/** Signals by name without `SIG`, as `kill -l` prints them. */
export type SignalName =
  | 'HUP'
  | 'INT'
  | 'QUIT'
  | 'KILL'
  | 'USR1'
  | 'USR2'
  | 'PIPE'
  | 'ALRM'
  | 'TERM'
  | 'CHLD'
  | 'CONT'
  | 'STOP'
  | 'TSTP'
  | 'TTIN'
  | 'TTOU'
  | 'WINCH';

/** Who a process acts as. */
export interface Credentials {
  readonly user: string;
  readonly uid: number;
  readonly gid: number;
  /** Supplementary groups by id. */
  readonly groups: readonly number[];
  readonly home: string;
}

/** The reading end of a stream. Text only; lines end with `\n`. */
export interface Input {
  readonly isTerminal: boolean;
  /** What is there, at least one character; null at the end. Blocks while there is nothing. */
  read(): Promise<string | null>;
  /** The next line without its `\n`; null at the end. A last line without `\n` counts. */
  readLine(): Promise<string | null>;
  /** Everything up to the end. */
  readAll(): Promise<string>;
}

/** The writing end of a stream. */
export interface Output {
  readonly isTerminal: boolean;
  /** The regular file that it goes to. */
  readonly path?: string | null;
  /** Blocks while the stream is full. Throws `BrokenPipeError` when nobody reads any more. Always await it. */
  write(text: string): Promise<void>;
}

/** Thrown by writes to a pipe without readers; ends a process that doesn't catch it with status 141. */
export class BrokenPipeError extends Error {
  constructor() {
    super('broken pipe');
    this.name = 'BrokenPipeError';
  }
}

/** Thrown out of a process's blocking call by a deadly signal, and by `exit`. Programs let it pass. */
export class ProcessEndedError extends Error {
  constructor(readonly status: number) {
    super(`process ended with status ${status}`);
    this.name = 'ProcessEndedError';
  }
}

/** The controlling terminal as programs see it. */
export interface Tty {
  /** As `tty` prints it: `/dev/pts/0`. */
  readonly path: string;
  readonly columns: number;
  readonly rows: number;
  /** Whether typed characters are echoed (off while a password is read). */
  setEcho(on: boolean): void;
  /** Raw: every key goes to the reader at once, no line editing, no signals from ^C. */
  setRaw(on: boolean): void;
}

/** How to start a child. What isn't given is inherited. */
export interface SpawnOptions {
  stdin?: Input;
  stdout?: Output;
  stderr?: Output;
  env?: Readonly<Record<string, string>>;
  cwd?: string;
  credentials?: Credentials;
  /** Runs the child on another machine (sshd's side of a connection). */
  machine?: string;
  /** Controlling terminal; null = none. */
  tty?: Tty | null;
  /** What `ps` shows, where it isn't the arguments. */
  title?: string;
  /** The file to run where it isn't `argv[0]`: a login shell is started as `-bash`. */
  executable?: string;
}

export interface Child {
  readonly pid: number;
  /** Blocks the caller until the child has ended; gives its exit status (128 + signal for a killed one). */
  wait(): Promise<number>;
  signal(name: SignalName): void;
}

/**
 * A running program's view of its world: the system calls. All blocking goes through here.
 *
 * `world` and `machine` are the present values: read them again after each await. Change them in `transact` only.
 */
export interface Process extends Resident {
  readonly pid: number;
  readonly argv: readonly string[];
  readonly env: Record<string, string>;
  cwd: string;
  readonly credentials: Credentials;
  /** Permission bits that what it creates lacks. */
  readonly umask: number;
  readonly stdin: Input;
  readonly stdout: Output;
  readonly stderr: Output;
  readonly tty: Tty | null;
  /** No page shows notes beside the output, so a program has to print what it wants explained. */
  readonly isHeadless: boolean;
  readonly machineName: string;
  readonly machine: Machine;
  readonly world: World;

  /** One atomic change. An exception inside undoes it and passes through. */
  transact<R>(change: (world: World, machine: Machine) => R): R;
  /** Leaves a note for a caller without a page, which shows it after the command's output. */
  addNote(note: Translated): void;
  /** Tells whoever watches the user's work what the program is trying now. It has no effect on the simulation. */
  announce(attempt: Attempt): void;
  /** Blocks for simulated milliseconds. */
  sleep(ms: Millis): Promise<void>;
  /**
   * A loop that may never end calls this now and then: a millisecond passes, and Ctrl-C is heard. `work` is about the
   * microseconds of a real processor since the last call, and counts against the budget (work-budget.ts).
   */
  compute(work: number): Promise<void>;
  /** Blocks until `probe` gives something other than undefined; undefined after `timeout` ms. */
  until<T>(probe: (world: World) => T | undefined, timeout?: Millis): Promise<T | undefined>;
  /** Announces a wait of `ms` before I/O that is blocked is tried again. One that waits for a server, not for storage, is in state S. */
  noteBlocked(ms: Millis, state?: 'D' | 'S'): void;
  /** Starts a program found along PATH (or by path). Status 127/126 with bash's message where it can't. */
  spawn(argv: readonly string[], options?: SpawnOptions): Promise<Child>;
  /** `spawn` and wait. */
  run(argv: readonly string[], options?: SpawnOptions): Promise<number>;
  /** Runs a program and gives what it printed. */
  capture(argv: readonly string[], options?: SpawnOptions): Promise<{ status: number; stdout: string; stderr: string }>;
  /** Runs concurrent branches, each a task of its own, to their ends, in a fixed order. Use instead of Promise.all. */
  concurrently<T>(branches: readonly ((branch: Process) => Promise<T>)[]): Promise<T[]>;
  /** Installs a handler for a signal instead of its default; null restores the default. */
  onSignal(name: SignalName, handler: (() => void) | null): void;
  /** Ends the process now. */
  exit(status: number): never;
}

/**
 * A program: everything that can stand behind an executable file. Gives the exit status.
 *
 * Use it for work that a user or script waits for. A running program is not saved or forked with the world, so what
 * must outlive it belongs in a service's state and events.
 */
export interface Program {
  (process: Process): Promise<number>;
  /** Whether it shows what happens while it happens, so that the clock mustn't hurry meanwhile. Absent: never. */
  readonly isLive?: (argv: readonly string[]) => boolean;
}

/** Says of a program that it shows what happens while it happens; `when`: with which arguments. */
export function live(program: Program, when: (argv: readonly string[]) => boolean = () => true): Program {
  return Object.assign((process: Process) => program(process), { isLive: when });
}

/** A program, or how to load it when it is first run: simulated time stands still meanwhile. */
export type ProgramEntry = Program | { readonly load: () => Promise<Program> };

const loaded = new WeakMap<ProgramEntry, Program>();

/** Each is asked for once: a browser takes several turns of its event loop to hand over a module that has long been there. */
export async function loadProgram(entry: ProgramEntry): Promise<Program> {
  if (typeof entry === 'function') return entry;
  const program = loaded.get(entry) ?? (await entry.load());
  loaded.set(entry, program);
  return program;
}

/** Programs by registry key. */
export type ProgramTable = Readonly<Record<string, ProgramEntry>>;
