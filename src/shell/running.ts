import type { Runtime } from '../kernel/runtime';
import type { Task } from '../kernel/tasks';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { OpenPath } from '../world/unit';
import type { World } from '../world/world';
import type { Completers } from './completion';
import type { ProcessGroup } from './group';
import { OutOfMemoryError, RESIDENT_MAX } from './memory';
import type { Notices } from './notices';
import { type OpenFile, Waiters } from './openfile';
import type { Pipe } from './pipe';
import {
  type Credentials,
  type Process,
  ProcessEndedError,
  type Program,
  type ProgramEntry,
  type SignalName,
  type SpawnOptions,
  type Tty,
} from './process';
import type { ReadOnlyJob } from './read-only-job';
import type { Resumption } from './resumption';
import { defaultAction, signalNumbers } from './signals';
import type { WorkBudget } from './work-budget';

/** `SpawnOptions`, and what only the shell needs. */
export interface InternalSpawnOptions extends SpawnOptions {
  /** The child's whole descriptor table, instead of the parent's. */
  fds?: Map<number, OpenFile>;
  group?: ProcessGroup | 'new';
  umask?: number;
  /** Signals ignored from the start; default: as the parent. */
  ignored?: ReadonlySet<SignalName>;
}

export type Spawned =
  | { readonly kind: 'started'; readonly process: RunningProcess }
  /** `message` is what bash says after its own name. */
  | { readonly kind: 'failed'; readonly status: number; readonly message: string };

/** A program ready to run: what stands behind a command name. */
export type Resolution =
  | {
      readonly kind: 'found';
      readonly program: ProgramEntry;
      argv: readonly string[];
    }
  | { readonly kind: 'failed'; readonly status: number; readonly message: string };

/** Sends a signal, and gives the kernel's reason where it can't. */
export type Kill = (pid: number, signal: string) => string | null;

/** The process table as those in it use it. */
export interface Processes {
  readonly isHeadless: boolean;
  readonly cachesWrites: boolean;
  readonly processes: ReadonlySet<RunningProcess>;
  readonly runtime: Runtime;
  readonly completers: Completers;
  readonly notices: Notices;
  /** Is told of each line that an interactive shell runs, and gives what is told of its exit status. */
  onTyped?: (shell: Process, line: string) => (status: number) => void;
  /** The same for a line in a program's own shell, written as the command that does the same from bash. */
  onSubcommand?: (program: Process, command: string) => (status: number) => void;
  /** Is told, when a program's own shell ends, of its lines, if they only make sense together. */
  onDialogue?: (program: Process, lines: readonly string[]) => void;
  ready(): Promise<void>;
  resolve(
    argv: readonly string[],
    context: { machine: Machine; path: string; cwd: string; as: Credentials },
  ): Resolution;
  spawn(parent: RunningProcess, argv: readonly string[], options?: InternalSpawnOptions): Spawned;
  fork(parent: RunningProcess, body: Program, options?: Omit<InternalSpawnOptions, 'machine'>): RunningProcess;
  kill(caller: RunningProcess, pid: number, signal: string): string | null;
  killer(caller: RunningProcess): Kill;
  allocateTerminal(machine: string): { path: string; free: () => void };
  fifo(machine: string, path: string): Pipe;
}

/** What a process starts with. */
export interface ProcessSetup {
  readonly parent: RunningProcess | null;
  readonly machineName: string;
  readonly argv: readonly string[];
  readonly env: Record<string, string>;
  readonly cwd: string;
  readonly credentials: Credentials;
  readonly tty: Tty | null;
  readonly fds: Map<number, OpenFile>;
  readonly umask: number;
  readonly ignored: ReadonlySet<SignalName>;
}

/** One running process: what the kernel of its machine knows of it. It holds nothing that is true in the world. */
export class RunningProcess {
  readonly table: Processes;
  readonly pid: number;
  readonly parent: RunningProcess | null;
  readonly machineName: string;
  /** Boot of the machine it was started in. */
  readonly boot: number;
  argv: readonly string[];
  env: Record<string, string>;
  cwd: string;
  credentials: Credentials;
  tty: Tty | null;
  umask: number;
  readonly fds: Map<number, OpenFile>;
  readonly ignored: Set<SignalName>;
  readonly handlers = new Map<SignalName, () => void>();
  /** Wakes when this process ends, stops or continues. */
  readonly changed = new Waiters();
  /** Wakes when a child ends, stops or continues. */
  readonly childChanged = new Waiters();
  /** Wakes when a handled signal has arrived. */
  readonly signalled = new Waiters();
  /** Tasks that run this process: the main one and its concurrent branches. */
  readonly tasks = new Set<Task>();
  /** Shared with its ancestors. Null in a page, where Ctrl-C ends a busy loop. */
  budget: WorkBudget | null = null;
  stopped: SignalName | null = null;
  /** Its latest unbroken wait for blocked I/O. */
  blocked: { readonly since: Millis; readonly until: Millis; readonly state: 'D' | 'S' } | null = null;
  /** What it runs; null until that is loaded. */
  program: Program | null = null;
  /** Exit status, once it has ended. */
  status: number | null = null;
  /** Signal that ended it. */
  endedBy: SignalName | null = null;
  /** Set as soon as it has to end; its tasks still have to notice. */
  ending: { status: number } | null = null;
  /**
   * Writes to a draft what the process would save on SIGHUP, such as the shell history. `rewritten` is given if the
   * draft is another world that the user is returning to, and collects the files that have been brought up to date in it.
   */
  onHangUp: ((world: World, rewritten?: Set<string>) => void) | null = null;
  /** Set on a login shell until it has gone on with this, and its watcher has ended. */
  resumption: Resumption | undefined;
  readOnlyJob: ReadOnlyJob | null = null;
  /** Set by an editor: the files that it would leave if its terminal were closed now. */
  recoveryFiles: (() => readonly RecoveryFile[]) | null = null;
  /** Set by a program that collects changes until they are committed. */
  hasUncommittedChanges: (() => boolean) | null = null;
  /** The shell's job that it belongs to, which `disown` and a logout don't change. */
  job: { readonly command: string } | null = null;
  /** Called at the very end. */
  readonly atEnd: (() => void)[] = [];
  #group: ProcessGroup;
  readonly #held: OpenFile[] = [];
  #resident = 0;
  readonly #pending: SignalName[] = [];

  constructor(table: Processes, setup: ProcessSetup, pid: number, group: ProcessGroup) {
    this.table = table;
    this.pid = pid;
    this.parent = setup.parent;
    this.machineName = setup.machineName;
    this.argv = setup.argv;
    this.env = setup.env;
    this.cwd = setup.cwd;
    this.credentials = setup.credentials;
    this.tty = setup.tty;
    this.umask = setup.umask;
    this.ignored = new Set(setup.ignored);
    this.fds = new Map();
    for (const [fd, file] of setup.fds) this.fds.set(fd, file.retain());
    this.#group = group;
    this.#group.add(this);
    this.boot = this.machine?.boot ?? 0;
    if (setup.parent?.readOnlyJob) this.join(setup.parent.readOnlyJob);
  }

  join(job: ReadOnlyJob): void {
    this.readOnlyJob = job;
    job.add(this);
  }

  /** Call it before an effect that isn't a transaction, such as a signal. */
  refuseIfReadOnly(): void {
    this.readOnlyJob?.refuse(this);
  }

  get machine(): Machine | undefined {
    return this.table.runtime.world.machines[this.machineName];
  }

  /** Tells the kernel where it works: a file system can't be unmounted under it. */
  noteDirectory(): void {
    const { pid, cwd } = this;
    if (this.machine?.processes[pid]?.cwd === cwd) return;
    this.table.runtime.transact((world) => {
      const record = world.machines[this.machineName]?.processes[pid];
      if (record) record.cwd = cwd;
    });
  }

  get group(): ProcessGroup {
    return this.#group;
  }

  set group(group: ProcessGroup) {
    this.#group.remove(this);
    this.#group = group;
    group.add(this);
  }

  /** See `Resident`. */
  occupy(bytes: number): void {
    let all = bytes;
    for (const other of this.table.processes) if (other !== this) all += other.#resident;
    if (all > RESIDENT_MAX) throw new OutOfMemoryError();
    this.#resident = bytes;
  }

  /** Points a descriptor at a file, closing what it referred to. */
  setFd(fd: number, file: OpenFile): void {
    file.retain();
    this.fds.get(fd)?.release();
    this.fds.set(fd, file);
    this.noteOpenFiles();
  }

  closeFd(fd: number): void {
    this.fds.get(fd)?.release();
    this.fds.delete(fd);
    this.noteOpenFiles();
  }

  /** Counts a file that a program opened itself, without a descriptor. Returns the function to call when it is closed. */
  hold(file: OpenFile): () => void {
    this.#held.push(file);
    this.noteOpenFiles();
    return () => {
      this.#held.splice(this.#held.indexOf(file), 1);
      this.noteOpenFiles();
    };
  }

  /** The files and block devices that it has open. Those without a descriptor get the lowest free numbers. */
  openFiles(): (OpenPath & { fd: number })[] {
    const all = new Map(this.fds);
    let free = 3;
    for (const file of this.#held) {
      while (all.has(free)) free++;
      all.set(free, file);
    }
    return [...all].flatMap(([fd, file]) => {
      const place = file.placeOn(this.machineName);
      return place ? { ...place, fd } : [];
    });
  }

  #hasOpenFiles(): boolean {
    for (const file of this.fds.values()) if (file.placeOn(this.machineName)) return true;
    return this.#held.length > 0;
  }

  /** Tells the kernel which of its open files keep a mount or a device busy. Others would only cost a transaction. */
  noteOpenFiles(): void {
    const { machine, pid } = this;
    if (this.ending || !machine || (!machine.mounts && !machine.devices)) return;
    const noted = machine.processes[pid]?.openFiles ?? [];
    if (noted.length === 0 && !this.#hasOpenFiles()) return;
    const files = this.openFiles()
      .filter(({ path, device }) => device || machine.mounts?.some(({ target }) => `${path}/`.startsWith(`${target}/`)))
      .map(({ fd: _, ...place }) => place);
    if (JSON.stringify(files) === JSON.stringify(noted)) return;
    this.table.runtime.transact((world) => {
      const record = world.machines[this.machineName]?.processes[pid];
      if (files.length === 0) delete record?.openFiles;
      else if (record) record.openFiles = files;
    });
  }

  /** Whether it must not run now: stopped by a signal, or its machine is paused. */
  get frozen(): boolean {
    return this.stopped !== null || this.machine?.power === 'paused';
  }

  /** Delivers a signal. */
  signal(name: SignalName): void {
    if (this.status !== null || this.ending) return;
    if (name === 'CONT') this.#continue();
    if (this.stopped && name !== 'KILL') {
      if (name !== 'STOP') this.#pending.push(name);
      return;
    }
    const handler = this.handlers.get(name);
    const action = defaultAction(name);
    if (name === 'KILL') this.#die(name);
    else if (name === 'STOP') this.#stop(name);
    else if (this.ignored.has(name)) return;
    else if (handler) this.#handle(handler);
    else if (action === 'end') this.#die(name);
    else if (action === 'stop') this.#stop(name);
  }

  /** Makes it end with `status` at its next step. */
  terminate(status: number): void {
    if (this.ending || this.status !== null) return;
    this.ending = { status };
    for (const task of this.tasks) task.interrupt('ended');
    this.changed.wake();
  }

  #die(name: SignalName): void {
    this.endedBy = name;
    this.terminate(128 + signalNumbers[name]);
  }

  #stop(name: SignalName): void {
    if (this.stopped) return;
    this.stopped = name;
    this.#recordState('T');
    this.#tellParent();
  }

  #continue(): void {
    if (!this.stopped) return;
    this.stopped = null;
    this.#recordState('S');
    this.#tellParent();
    this.changed.wake();
    for (const name of this.#pending.splice(0)) this.signal(name);
  }

  #handle(handler: () => void): void {
    try {
      handler();
    } catch (error) {
      if (!(error instanceof ProcessEndedError)) throw error;
      this.terminate(error.status);
      return;
    }
    this.signalled.wake();
    this.table.runtime.tasks.worldChanged();
  }

  #tellParent(): void {
    this.parent?.childChanged.wake();
    this.parent?.signal('CHLD');
  }

  #recordState(state: 'S' | 'T'): void {
    if (!this.machine?.processes[this.pid]) return;
    this.table.runtime.transact((world) => {
      const record = world.machines[this.machineName]?.processes[this.pid];
      if (record) record.state = state;
    });
  }
}

export interface RecoveryFile {
  /** Null if the editor has found no place for it. */
  readonly path: string | null;
  readonly content: string;
  readonly isModified: boolean;
  /** The command that opens the text again. */
  readonly command: string;
}
