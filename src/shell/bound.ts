import { InterruptedError, type Task } from '../kernel/tasks';
import type { Attempt } from '../kernel/trace';
import { joinAll } from '../machine/bytes';
import { FileError } from '../machine/errno';
import { normalizePath } from '../machine/files';
import { countBlockedTask, sampleAt } from '../machine/load-average';
import { keepWithinDisk } from '../storage/space';
import type { Translated } from '../text/translated';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { changeFilesAs } from './file-changes';
import type { ProcessGroup } from './group';
import { mayBeLazy } from './lazy-paths';
import { holding, TRIFLE } from './memory';
import { missingCommandLines } from './missing-command';
import {
  type Caller,
  ClosedFile,
  Collector,
  NullFile,
  type OpenFile,
  TextFile,
  type Waiters,
  WriteError,
} from './openfile';
import {
  type Child,
  type Credentials,
  type Input,
  loadProgram,
  type Output,
  type Process,
  ProcessEndedError,
  type ProgramEntry,
  type SignalName,
  type SpawnOptions,
  type Tty,
} from './process';
import type { Resolution, RunningProcess } from './running';
import { TreeFile } from './treefile';
import { COST, costOfReading } from './work-budget';

/** What exec of a program costs, in simulated ms. */
export const EXEC_COST = 2;

/** The work after which a program that never has to wait lets others run, so that Ctrl-C is heard. */
const TURN_WORK_MAX = 500_000;

/** A reading end bound to the task that reads. */
export class BoundInput implements Input {
  constructor(
    private readonly caller: Caller,
    readonly file: OpenFile,
  ) {}

  get isTerminal(): boolean {
    return this.file.isTerminal;
  }

  async read(): Promise<string | null> {
    const text = await this.file.read(this.caller);
    this.caller.spend?.(costOfReading(text ?? ''));
    if (this.caller instanceof BoundProcess && this.caller.isOverdue) await this.caller.pass();
    return text;
  }

  async readLine(): Promise<string | null> {
    let line = '';
    for (;;) {
      const part = await this.file.read(this.caller, { delimiter: '\n' });
      if (part === null) return line === '' ? null : line;
      line += part;
      holding(line.length);
      if (part.endsWith('\n')) return line.slice(0, -1);
    }
  }

  async readAll(): Promise<string> {
    const parts: string[] = [];
    let size = 0;
    for (let part = await this.read(); part !== null; part = await this.read()) {
      size = holding(size + part.length);
      if (size > TRIFLE && this.caller instanceof BoundProcess) this.caller.occupy(size);
      parts.push(part);
    }
    return joinAll(parts);
  }
}

/** A writing end bound to the task that writes. */
export class BoundOutput implements Output {
  constructor(
    private readonly caller: Caller,
    readonly file: OpenFile,
  ) {}

  get isTerminal(): boolean {
    return this.file.isTerminal;
  }

  get path(): string | null {
    return this.file instanceof TreeFile ? this.file.path : null;
  }

  async write(text: string): Promise<void> {
    this.caller.spend?.(COST.transfer + COST.character * text.length);
    if (this.caller instanceof BoundProcess && this.caller.isOverdue) await this.caller.pass();
    try {
      if (text !== '') await this.file.write(this.caller, text);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.failed(error);
    }
  }

  protected failed({ code, path }: FileError): void {
    throw new WriteError(code, path);
  }
}

/** Standard error: there is nowhere to tell that it can't be written. */
class BoundErrors extends BoundOutput {
  protected override failed(): void {}
}

/** A process bound to one of its tasks: the system calls it makes. */
export class BoundProcess implements Process, Caller {
  #workInTurn = 0;

  constructor(
    /** The process itself; concurrent branches share it. */
    readonly running: RunningProcess,
    readonly task: Task,
  ) {
    running.tasks.add(task);
  }

  get pid(): number {
    return this.running.pid;
  }
  get argv(): readonly string[] {
    return this.running.argv;
  }
  get env(): Record<string, string> {
    return this.running.env;
  }
  get cwd(): string {
    return this.running.cwd;
  }
  set cwd(path: string) {
    this.running.cwd = path;
    this.running.noteDirectory();
  }
  get credentials(): Credentials {
    return this.running.credentials;
  }
  get umask(): number {
    return this.running.umask;
  }
  get tty(): Tty | null {
    return this.running.tty;
  }
  get group(): ProcessGroup {
    return this.running.group;
  }
  get isHeadless(): boolean {
    return this.running.table.isHeadless;
  }
  addNote(note: Translated): void {
    this.running.table.notices.addNote(note);
  }
  get machineName(): string {
    return this.running.machineName;
  }
  get machine(): Machine {
    const machine = this.running.machine;
    if (!machine) throw new ProcessEndedError(137);
    return machine;
  }
  get world(): World {
    return this.running.table.runtime.world;
  }
  get stdin(): Input {
    return new BoundInput(this, this.running.fds.get(0) ?? new NullFile('closed'));
  }
  get stdout(): Output {
    return new BoundOutput(this, this.running.fds.get(1) ?? new ClosedFile('closed'));
  }
  get stderr(): Output {
    return new BoundErrors(this, this.running.fds.get(2) ?? new NullFile('closed'));
  }

  /** A file behind one of the descriptors. */
  fd(number: number): OpenFile | undefined {
    return this.running.fds.get(number);
  }

  /** Throws where the process has been told to end. */
  check(): void {
    if (this.running.ending) throw new ProcessEndedError(this.running.ending.status);
  }

  /** Every blocking call: ends with the process, and holds still while it is stopped. */
  async #blocking<R>(call: () => Promise<R>): Promise<R> {
    this.spend(COST.turn);
    this.#workInTurn = 0;
    this.check();
    try {
      if (this.running.frozen) await this.#thawed();
      const result = await call();
      this.check();
      if (this.running.frozen) await this.#thawed();
      return result;
    } catch (error) {
      if (error instanceof InterruptedError && this.running.ending)
        throw new ProcessEndedError(this.running.ending.status);
      throw error;
    }
  }

  async #thawed(): Promise<void> {
    while (this.running.frozen) {
      await this.task.park<void>((wake) => this.running.changed.add(() => wake()));
      this.check();
    }
  }

  transact<R>(change: (world: World, machine: Machine) => R): R {
    this.spend(COST.transaction);
    this.check();
    return this.running.table.runtime.transact((world) => {
      const machine = world.machines[this.machineName];
      if (!machine) throw new ProcessEndedError(137);
      const result = this.writing(world, () => change(world, machine));
      keepWithinDisk(this.running.machine, machine);
      return result;
    });
  }

  writing<Result>(world: World, change: () => Result): Result {
    return changeFilesAs(this.running, world, change);
  }

  announce(attempt: Attempt): void {
    this.running.table.runtime.onAttempt?.(attempt, this.machineName, this.task.cause);
  }

  occupy(bytes: number): void {
    this.running.occupy(bytes);
  }

  get isOverdue(): boolean {
    return this.#workInTurn > TURN_WORK_MAX;
  }

  spend(work: number): void {
    this.#workInTurn += work;
    this.running.budget?.spend(work, this.world.now);
  }

  compute(work: number): Promise<void> {
    this.spend(work);
    return this.sleep(1);
  }

  sleep(ms: Millis): Promise<void> {
    return this.#blocking(() => this.task.sleep(ms));
  }

  until<T>(probe: (world: World) => T | undefined, timeout?: Millis): Promise<T | undefined> {
    return this.#blocking(() => this.task.until(() => probe(this.world), timeout));
  }

  noteBlocked(ms: Millis, state: 'D' | 'S' = 'D'): void {
    const { now } = this.world;
    const { blocked } = this.running;
    this.running.blocked = { since: blocked && blocked.until >= now ? blocked.since : now, until: now + ms, state };

    if (state === 'D' && sampleAt(now + ms) > sampleAt(now)) this.transact(countBlockedTask);
  }

  /** Lets other tasks run. */
  pass(): Promise<void> {
    return this.#blocking(() => this.task.pass());
  }

  wait(waiters: Waiters, deadline?: Millis): Promise<boolean> {
    if (deadline !== undefined && deadline <= this.world.now) return Promise.resolve(false);
    return this.#blocking(() => {
      const tasks = this.running.table.runtime.tasks;
      return this.task.park<boolean>((wake) => {
        let untimer: (() => void) | null = null;
        const remove = waiters.add(() => {
          untimer?.();
          wake(true);
        });
        if (deadline !== undefined) {
          untimer = tasks.timer(deadline - this.world.now, () => {
            remove();
            wake(false);
          });
        }
        return () => {
          remove();
          untimer?.();
        };
      });
    });
  }

  async spawn(argv: readonly string[], options: SpawnOptions = {}): Promise<Child> {
    this.check();
    await this.running.table.ready();
    const started = this.running.table.spawn(this.running, argv, options);
    if (started.kind === 'failed') {
      const stderr = options.stderr ?? this.stderr;
      const { status, message } = started;
      const lines = status === 127 ? await missingCommandLines(this.machine, argv[0] ?? '', message) : [message];
      for (const line of lines) await stderr.write(`bash: line 1: ${line}\n`);
      return { pid: 0, wait: async () => started.status, signal: () => {} };
    }
    const child = started.process;
    return {
      pid: child.pid,
      wait: () => this.waitFor(child),
      signal: (name) => child.signal(name),
    };
  }

  /** Blocks until a process has ended; gives its status. */
  async waitFor(child: RunningProcess): Promise<number> {
    while (child.status === null) await this.wait(child.changed);
    return child.status;
  }

  /** execve(2): goes on with another program; descriptors, pid and ignored signals stay. */
  async exec({ argv, program }: Extract<Resolution, { kind: 'found' }>): Promise<number> {
    const { running } = this;
    running.argv = argv;
    running.handlers.clear();
    running.table.runtime.transact((world) => {
      const record = world.machines[running.machineName]?.processes[running.pid];
      if (record) record.command = argv.join(' ');
    });
    await this.sleep(EXEC_COST);
    return this.perform(program);
  }

  /** Runs a program, loading it first where it has to be. */
  async perform(program: ProgramEntry): Promise<number> {
    const loaded = await loadProgram(program);
    this.running.program = loaded;
    if (this.hasShares) await (await import('./sharewait')).awaitOperands(this, this.#nfsClient, this.argv, this.cwd);
    if (this.running.machine?.dlm) await this.lockOperands(this.argv);
    if (this.running.machine?.crowded || mayBeLazy(this.cwd) || this.argv.some(mayBeLazy))
      await (await import('./lazy-files')).refreshLazyFiles(this, this.argv.slice(1));
    return loaded(this);
  }

  /** Whether its machine has an NFS share mounted. */
  get hasShares(): boolean {
    return Object.values(this.running.machine?.volumes ?? {}).some(({ nfs }) => nfs);
  }

  get #nfsClient() {
    return { runtime: this.running.table.runtime, machineName: this.machineName };
  }

  /** If a path is on an NFS share, waits until the server answers. */
  async awaitLookup(path: string): Promise<void> {
    await (await import('./sharewait')).awaitShare(this, this.#nfsClient, normalizePath(path, this.cwd), 'lookup');
  }

  /** Waits for the locks that a command needs on cluster file systems. */
  async lockOperands(argv: readonly string[]): Promise<void> {
    const client = { runtime: this.running.table.runtime, machineName: this.machineName };
    await (await import('./glock-wait')).lockOperands(this, client, argv, this.cwd);
  }

  async run(argv: readonly string[], options: SpawnOptions = {}): Promise<number> {
    return (await this.spawn(argv, options)).wait();
  }

  async capture(
    argv: readonly string[],
    options: SpawnOptions = {},
  ): Promise<{ status: number; stdout: string; stderr: string }> {
    const stdout = new Collector();
    const stderr = new Collector();
    const status = await this.run(argv, {
      ...options,
      stdout: options.stdout ?? new BoundOutput(this, stdout),
      stderr: options.stderr ?? new BoundOutput(this, stderr),
    });
    return { status, stdout: stdout.text, stderr: stderr.text };
  }

  async concurrently<T>(branches: readonly ((branch: Process) => Promise<T>)[]): Promise<T[]> {
    this.check();
    const results: T[] = [];
    const { runtime } = this.running.table;
    let left = branches.length;
    let failure: { error: unknown } | null = null;
    let finished = () => {};
    const tasks = branches.map((body, index) =>
      runtime.spawn(`${this.running.argv[0] ?? '?'}[${this.pid}].${index}`, async (task) => {
        const bound = new BoundProcess(this.running, task);
        try {
          results[index] = await body(bound);
        } catch (error) {
          failure ??= { error };
          for (const other of tasks) if (other !== task) other.interrupt('branch failed');
        } finally {
          this.running.tasks.delete(task);
          if (--left === 0) finished();
        }
      }),
    );
    if (branches.length > 0) {
      try {
        await this.#joined((wake) => {
          finished = wake;
          if (left === 0) wake();
        });
      } catch (error) {
        for (const task of tasks) task.interrupt('parent interrupted');
        throw error;
      }
    }
    const failed = failure as { error: unknown } | null;
    if (failed) throw failed.error;
    return results;
  }

  #joined(arm: (wake: () => void) => void): Promise<void> {
    return this.#blocking(() => this.task.park<void>((wake) => arm(() => wake())));
  }

  onSignal(name: SignalName, handler: (() => void) | null): void {
    this.running.ignored.delete(name);
    if (handler) this.running.handlers.set(name, handler);
    else this.running.handlers.delete(name);
  }

  exit(status: number): never {
    throw new ProcessEndedError(status & 0xff);
  }
}

/** What stands behind a `Process`: for programs of this layer and its neighbours that need more than system calls. */
export function boundProcess(process: Process): BoundProcess {
  if (process instanceof BoundProcess) return process;
  throw new TypeError('not a process of a process table');
}

/** An input with a given text, for `SpawnOptions.stdin`. */
export function textInput(process: Process, text: string): Input {
  return new BoundInput(boundProcess(process), new TextFile(text));
}
