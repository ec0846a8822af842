import { entryOf } from '../kernel/records';
import type { Runtime } from '../kernel/runtime';
import { notSimulated } from '../kernel/support';
import { errorText, peekInode } from '../machine/files';
import { programName } from '../machine/program-files';
import { killProcess } from '../machine/units';
import { closeSocketsOf } from '../network/sockets';
import type { Machine } from '../world/machine';
import type { ProcessRecord } from '../world/unit';
import { bash } from './bash/main';
import { BoundInput, BoundOutput, BoundProcess, EXEC_COST } from './bound';
import { Completers, type CompletionTable } from './completion';
import { ProcessGroup } from './group';
import { DEFAULT_PATH, type Executable, findExecutable } from './lookup';
import { Notices } from './notices';
import { ForeignFile, NullFile, type OpenFile, streamFailure } from './openfile';
import { Pipe } from './pipe';
import {
  BrokenPipeError,
  type Credentials,
  type Input,
  type Output,
  ProcessEndedError,
  type Program,
  type ProgramTable,
  type SignalName,
  type Tty,
} from './process';
import {
  type InternalSpawnOptions,
  type Kill,
  type Processes,
  type ProcessSetup,
  type Resolution,
  RunningProcess,
  type Spawned,
} from './running';
import { isSignalName } from './signals';
import { isTerminalTty, terminalFile } from './terminaltty';
import { COST, EXHAUSTED_STATUS, exhaustionNotice, WorkBudget } from './work-budget';

const NO_SUCH_PROCESS = 'No such process';

/** A daemon's binary, of which only the size is stored. It ends with 0, since users' scripts have always got that. */
const opaque: Program = async ({ argv: [name], stderr }) => {
  await stderr.write(`${name}: warning: ${notSimulated('running it as a command')}\n`);
  return 0;
};

/** What a fork alone costs (a subshell). */
const FORK_COST = 1;
/** Scripts that name scripts as interpreters: as deep as the kernel goes. */
const INTERPRETER_DEPTH = 4;
/** Bytes of a program's arguments. */
const ARG_MAX = 2 * 2 ** 20;

/** Starts a process that has no parent here: a login shell, a daemon's helper, a test's command. */
export interface StartOptions {
  machine: string;
  credentials: Credentials;
  env: Record<string, string>;
  cwd: string;
  stdin?: Input | OpenFile;
  stdout?: Output | OpenFile;
  stderr?: Output | OpenFile;
  tty?: Tty | null;
  title?: string;
  /** Default: that of a login. */
  umask?: number;
}

/** What can be typed: programs, and what Tab knows of their arguments. */
export interface Commands {
  readonly programs: ProgramTable;
  readonly completions: CompletionTable;
}

/** All running processes of a simulation, on a kernel's runtime. `bash` and `sh` are always among its programs. */
export class ProcessTable implements Processes {
  readonly #processes = new Set<RunningProcess>();
  readonly #fifos = new Map<string, Pipe>();
  readonly #terminals = new Map<string, Set<number>>();
  /** Processes of paused machines. */
  readonly #paused = new Set<RunningProcess>();
  #unwatch: (() => void) | null = null;
  /** What Tab knows of commands' arguments. */
  readonly completers: Completers;
  readonly notices: Notices;
  /** Set by `Simulation.headless`: see `Process.isHeadless`. */
  isHeadless = false;
  /** False where no power cut may take a fresh file from the system disk or from GFS2: see `Simulation.writingThrough`. */
  cachesWrites = true;
  declare onTyped: Processes['onTyped'];
  declare onSubcommand: Processes['onSubcommand'];
  declare onDialogue: Processes['onDialogue'];
  #programs: ProgramTable;
  #more: (() => Promise<Commands>) | null;

  /** `more`: commands that are asked for when the first program is to be run. */
  constructor(
    readonly runtime: Runtime,
    programs: ProgramTable,
    completions: CompletionTable = {},
    more: (() => Promise<Commands>) | null = null,
  ) {
    this.#programs = { bash, sh: bash, ...programs };
    this.#more = more;
    this.notices = new Notices(runtime.world);
    this.completers = new Completers(completions, () => this.ready());
  }

  get programs(): ProgramTable {
    return this.#programs;
  }

  /** Makes all commands known. To be awaited before `resolve` and `spawn`. */
  async ready(): Promise<void> {
    if (this.#more === null) return;
    const { programs, completions } = await this.#more();
    if (this.#more === null) return;
    this.#more = null;
    this.#programs = { ...programs, ...this.#programs };
    this.completers.add(completions);
  }

  get processes(): ReadonlySet<RunningProcess> {
    return this.#processes;
  }

  /** The process behind a record of `world.machines[machine].processes`, if one runs. */
  find(machine: string, pid: number): RunningProcess | undefined {
    for (const process of this.#processes) {
      if (process.pid === pid && process.machineName === machine) return process;
    }
    return undefined;
  }

  /**
   * kill(2): signals a process of the caller's machine, or (negative) a group. Gives why not, or null. Signal names
   * without handler in the simulation act as TERM does.
   */
  kill(caller: RunningProcess, pid: number, signal: string): string | null {
    const machine = caller.machine;
    const targets = [...this.#processes].filter(
      (process) =>
        process.machineName === caller.machineName && (pid < 0 ? process.group.id === -pid : process.pid === pid),
    );
    const record = machine?.processes[Math.abs(pid)];
    if (targets.length === 0 && !record) return NO_SUCH_PROCESS;
    const { uid } = caller.credentials;
    const owner = targets[0]?.credentials.uid ?? record?.uid;
    if (uid !== 0 && owner !== uid) return 'Operation not permitted';
    if (signal === 'EXIT') return null;
    caller.refuseIfReadOnly();
    const name = isSignalName(signal) ? signal : 'TERM';
    for (const target of targets) target.signal(name);
    if (targets.length === 0 && machine) this.signalDaemon(caller.machineName, Math.abs(pid), name);
    return null;
  }

  /**
   * `kill` for a command that signals several processes. A real one is done before the first of them has ended, but
   * here a service's workers end at once with its main process.
   */
  killer(caller: RunningProcess): Kill {
    const present = new Set(Object.keys(caller.machine?.processes ?? {}));

    return (pid, signal) => {
      const problem = this.kill(caller, pid, signal);
      return problem === NO_SUCH_PROCESS && present.has(String(pid)) ? null : problem;
    };
  }

  /** Signals a process that isn't in this table, such as a unit's daemon. The machine layer decides the effect. */
  protected signalDaemon(machine: string, pid: number, name: SignalName): void {
    this.runtime.transact((world) => killProcess(world, machine, pid, name));
  }

  /** The pipe behind a FIFO's place in a machine's tree. */
  fifo(machine: string, path: string): Pipe {
    const key = `${machine}:${path}`;
    const pipe = this.#fifos.get(key) ?? new Pipe(path);
    this.#fifos.set(key, pipe);
    return pipe;
  }

  /** Reserves the lowest free `/dev/pts/N` of a machine. */
  allocateTerminal(machine: string): { path: string; free: () => void } {
    const used = this.#terminals.get(machine) ?? new Set<number>();
    this.#terminals.set(machine, used);
    let number = 0;
    while (used.has(number)) number++;
    used.add(number);
    return { path: `/dev/pts/${number}`, free: () => used.delete(number) };
  }

  /** What a command line's first word would run, and with which arguments. */
  resolve(
    argv: readonly string[],
    context: { machine: Machine; path: string; cwd: string; as: Credentials },
    depth = 0,
  ): Resolution {
    const name = argv[0] ?? '';
    const found = findExecutable(context.machine, name, context);
    if (found.kind === 'program') {
      // Each argument has a pointer and a closing zero.
      if (argv.reduce((sum, { length }) => sum + length + 9, 0) > ARG_MAX)
        return { kind: 'failed', status: 126, message: `${found.path}: Argument list too long` };
      const key = programName(found.key);
      const program = Object.hasOwn(this.programs, key) ? this.programs[key] : undefined;
      if (program) return { kind: 'found', program, argv };
      if (this.#more) throw new Error(`${name} is looked up before the process table is ready`);
      // Daemons lie there for their units; by hand they can't be started.
      return { kind: 'failed', status: 126, message: notSimulated(`running ${name} as a command`) };
    }
    if (found.kind === 'script') return this.#resolveScript(found, argv, context, depth);
    return notExecutable(name, found);
  }

  #resolveScript(
    script: Extract<Executable, { kind: 'script' }>,
    argv: readonly string[],
    context: { machine: Machine; path: string; cwd: string; as: Credentials },
    depth: number,
  ): Resolution {
    if (script.interpreter === null) {
      const inode = peekInode(context.machine, script.path);
      if (script.content === '' && inode?.kind === 'file' && inode.size)
        return { kind: 'found', program: opaque, argv };
      if (/^[^\n]*\0/.test(script.content)) {
        return {
          kind: 'failed',
          status: 126,
          message: `${script.path}: cannot execute binary file: Exec format error`,
        };
      }
      return { kind: 'found', program: this.programs.bash ?? bash, argv: ['bash', script.path, ...argv.slice(1)] };
    }
    const args = script.argument === null ? [] : [script.argument];
    const bad = (text: string): Resolution => ({
      kind: 'failed',
      status: 126,
      message: `${script.path}: ${script.interpreter}: bad interpreter: ${text}`,
    });
    if (depth >= INTERPRETER_DEPTH) return bad('Too many levels of symbolic links');
    const found = findExecutable(context.machine, script.interpreter, { ...context, path: '' });
    if (found.kind === 'not-found' || (found.kind === 'error' && found.code === 'ENOENT'))
      return { kind: 'failed', status: 127, message: `${script.path}: cannot execute: required file not found` };
    if (found.kind === 'error') return bad(found.code === 'EISDIR' ? errorText.EACCES : errorText[found.code]);
    return this.resolve([script.interpreter, ...args, script.path, ...argv.slice(1)], context, depth + 1);
  }

  /** Starts a program as a child. Nothing has run of it when this returns. */
  spawn(parent: RunningProcess, argv: readonly string[], options: InternalSpawnOptions = {}): Spawned {
    const machineName = options.machine ?? parent.machineName;
    const machine = this.runtime.world.machines[machineName];
    if (!machine) return { kind: 'failed', status: 127, message: `${argv[0]}: command not found` };
    const env = { ...(options.env ?? parent.env) };
    const cwd = options.cwd ?? parent.cwd;
    const credentials = options.credentials ?? parent.credentials;
    const sought = options.executable === undefined ? argv : [options.executable, ...argv.slice(1)];
    const resolution = this.resolve(sought, { machine, path: env.PATH ?? DEFAULT_PATH, cwd, as: credentials });
    if (resolution.kind === 'failed') return resolution;
    const fds = new Map(options.fds ?? parent.fds);
    if (options.stdin) fds.set(0, fileOf(options.stdin));
    if (options.stdout) fds.set(1, fileOf(options.stdout));
    if (options.stderr) fds.set(2, fileOf(options.stderr));
    let tty = options.tty === undefined ? parent.tty : options.tty;
    let terminal: { path: string; free: () => void } | null = null;
    if (machineName !== parent.machineName && isTerminalTty(tty)) {
      terminal = this.allocateTerminal(machineName);
      tty = tty.named(terminal.path);
      const file = terminalFile(tty);
      if (file) for (const fd of [0, 1, 2]) if (fds.get(fd)?.isTerminal) fds.set(fd, file);
    }
    const process = this.#create({
      parent,
      machineName,
      argv: resolution.argv === sought ? argv : resolution.argv,
      env,
      cwd,
      credentials,
      tty,
      fds,
      group: options.group ?? parent.group,
      umask: options.umask ?? parent.umask,
      ignored: options.ignored ?? parent.ignored,
      title: options.title ?? null,
    });
    if (terminal) process.atEnd.push(terminal.free);
    this.#launch(process, EXEC_COST, (bound) => bound.perform(resolution.program));
    return { kind: 'started', process };
  }

  /** A child that goes on in the same program: bash's subshells. */
  fork(
    parent: RunningProcess,
    body: (bound: BoundProcess) => Promise<number>,
    options: Omit<InternalSpawnOptions, 'machine'> = {},
  ): RunningProcess {
    const process = this.#create({
      parent,
      machineName: parent.machineName,
      argv: parent.argv,
      env: { ...(options.env ?? parent.env) },
      cwd: options.cwd ?? parent.cwd,
      credentials: options.credentials ?? parent.credentials,
      tty: options.tty === undefined ? parent.tty : options.tty,
      fds: new Map(options.fds ?? parent.fds),
      group: options.group ?? parent.group,
      umask: options.umask ?? parent.umask,
      ignored: options.ignored ?? parent.ignored,
      title: options.title ?? null,
    });
    this.#launch(process, FORK_COST, body);
    return process;
  }

  /** Starts a given program without a parent process. */
  start(argv: readonly string[], program: Program, options: StartOptions): RunningProcess {
    const fds = new Map<number, OpenFile>();
    fds.set(0, options.stdin ? fileOf(options.stdin) : new NullFile());
    fds.set(1, options.stdout ? fileOf(options.stdout) : new NullFile());
    fds.set(2, options.stderr ? fileOf(options.stderr) : new NullFile());
    const process = this.#create({
      parent: null,
      machineName: options.machine,
      argv,
      env: { ...options.env },
      cwd: options.cwd,
      credentials: options.credentials,
      tty: options.tty ?? null,
      fds,
      group: 'new',
      umask: options.umask ?? 0o022,
      ignored: new Set(),
      title: options.title ?? null,
    });
    this.#launch(process, EXEC_COST, program);
    return process;
  }

  #create(setup: ProcessSetup & { group: ProcessGroup | 'new'; title: string | null }): RunningProcess {
    const { machineName } = setup;
    const sameMachine = setup.parent?.machineName === machineName;
    const pid = this.runtime.transact((world) => {
      const machine = world.machines[machineName];
      if (!machine) throw new Error(`no machine ${machineName}`);
      const number = machine.nextPid++;
      const parent = sameMachine && setup.parent ? machine.processes[setup.parent.pid] : undefined;
      countForFenceAgent(machine, parent);
      machine.processes[number] = {
        pid: number,
        ppid: sameMachine && setup.parent ? setup.parent.pid : 1,
        uid: setup.credentials.uid,
        command: setup.title ?? setup.argv.join(' '),
        tty: setup.tty ? setup.tty.path.replace(/^\/dev\//, '') : null,
        startedAt: world.now,
        state: 'S',
        // A service's control group has all that it starts; the cluster's daemons look after their agents themselves.
        unit: parent && !isAgent(parent) ? parent.unit : null,
        session: true,
        cwd: setup.cwd,
      };
      return number;
    });
    const group = setup.group === 'new' ? new ProcessGroup(pid) : setup.group;
    const process = new RunningProcess(this, setup, pid, group);
    this.#processes.add(process);
    if (this.isHeadless) process.budget = setup.parent?.budget ?? this.#newBudget(setup);
    process.noteOpenFiles();
    this.#unwatch ??= this.runtime.tasks.watch(() => this.#reap());
    return process;
  }

  #newBudget({ machineName, argv }: ProcessSetup): WorkBudget {
    const budget = new WorkBudget(() => {
      this.notices.add(exhaustionNotice(machineName, argv));
      for (const process of this.#processes) if (process.budget === budget) process.terminate(EXHAUSTED_STATUS);
    });
    return budget;
  }

  #launch(process: RunningProcess, cost: number, body: (bound: BoundProcess) => Promise<number>): void {
    this.runtime.spawn(`${process.argv[0] ?? '?'}[${process.pid}]`, async (task) => {
      const bound = new BoundProcess(process, task);
      let status = 0;
      try {
        bound.spend(COST.process + COST.otherProcess * this.#processes.size);
        await bound.sleep(cost);
        status = await body(bound);
      } catch (error) {
        if (error instanceof ProcessEndedError) status = error.status;
        else if (error instanceof BrokenPipeError) {
          status = 141;
          process.endedBy ??= 'PIPE';
        } else if (streamFailure(error)) {
          const name = (process.argv[0] ?? '').replace(/^.*\//, '');
          await bound.stderr.write(`${name}: ${streamFailure(error)}\n`);
          status = /^(ls|sort|grep|egrep|fgrep|diff|cmp)$/.test(name) ? 2 : 1;
        } else throw error;
      } finally {
        this.#finish(process, process.ending?.status ?? status);
      }
    });
  }

  #finish(process: RunningProcess, status: number): void {
    process.tasks.clear();
    // From here on no signal reaches it any more.
    process.ending ??= { status };
    for (const call of process.atEnd.splice(0)) call();
    for (const fd of [...process.fds.keys()]) process.closeFd(fd);
    process.group.remove(process);
    this.#processes.delete(process);
    const machine = process.machine;
    if (machine?.boot === process.boot && machine.processes[process.pid]?.session) {
      this.runtime.transact((world) => {
        const own = world.machines[process.machineName];
        if (!own) return;
        const records = own.processes;
        delete records[process.pid];
        closeSocketsOf(own, process.pid);
        for (const child of this.#processes) {
          const record = child.parent === process ? records[child.pid] : undefined;
          if (record && child.machineName === process.machineName) record.ppid = 1;
        }
      });
    }
    process.status = status;
    process.stopped = null;
    process.changed.wake();
    process.parent?.childChanged.wake();
    process.parent?.signal('CHLD');
    if (this.#processes.size === 0) {
      this.#unwatch?.();
      this.#unwatch = null;
    }
  }

  /** After each change of the world: processes whose machine lost its power, or whose record is gone, are dead. */
  #reap(): void {
    for (const process of this.#processes) {
      if (process.ending) continue;
      const machine = process.machine;
      const alive =
        machine !== undefined &&
        machine.power !== 'off' &&
        machine.power !== 'crashed' &&
        machine.boot === process.boot &&
        machine.processes[process.pid] !== undefined;
      if (!alive) process.signal('KILL');
      else if (machine.power === 'paused') this.#paused.add(process);
      else if (this.#paused.delete(process)) process.changed.wake();
    }
  }
}

/** bash's words for why a name can't be executed. */
export function notExecutable(
  name: string,
  found: Extract<Executable, { kind: 'not-found' | 'error' }>,
): Extract<Resolution, { kind: 'failed' }> {
  if (found.kind === 'not-found') return { kind: 'failed', status: 127, message: `${name}: command not found` };
  const status = found.code === 'ENOENT' ? 127 : 126;
  return { kind: 'failed', status, message: `${found.path}: ${errorText[found.code]}` };
}

function isAgent({ execute }: ProcessRecord): boolean {
  return execute?.call !== undefined || execute?.fenceRun !== undefined;
}

function countForFenceAgent(machine: Machine, parent: ProcessRecord | undefined): void {
  let ancestor = parent;
  while (ancestor?.session && !ancestor.execute) ancestor = machine.processes[ancestor.ppid];
  const key = ancestor?.execute?.fenceRun;
  const run = key === undefined ? undefined : entryOf(machine.pacemaker?.fenceRuns, key);
  if (run) run.descendants = (run.descendants ?? 0) + 1;
}

function fileOf(stream: Input | Output | OpenFile): OpenFile {
  if (stream instanceof BoundInput || stream instanceof BoundOutput) return stream.file;
  if ('retain' in stream) return stream;
  return 'write' in stream ? new ForeignFile(null, stream) : new ForeignFile(stream, null);
}
