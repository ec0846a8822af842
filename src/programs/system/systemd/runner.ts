import type { ScriptEnd } from '../../../agents/ocf/script';
import type { AgentRunListener, runListenerOf } from '../../../agents/run-listener';
import { entryOf } from '../../../kernel/records';
import { credentialsFor } from '../../../machine/accounts';
import { FileError } from '../../../machine/files';
import { logTo } from '../../../machine/log';
import { recordsOf } from '../../../machine/process-records';
import type { ServiceEnd } from '../../../machine/service';
import { emptiedUnit, unitEmptied, unitProcessEnded, unitProcessTaken } from '../../../machine/units';
import { DAEMON_UMASK } from '../../../pacemaker/executor/agent';
import { TextFile } from '../../../shell/openfile';
import { loadProgram, type Output, type Program, type SignalName } from '../../../shell/process';
import type { ProcessTable } from '../../../shell/table';
import type { ProcessRecord, UnitExecution } from '../../../world/unit';
import type { World } from '../../../world/world';
import { type UnitStreams, unitOutput } from './unitoutput';

/** Where systemd gives up a command before it runs, by exit status. */
const STEPS = {
  203: { step: 'EXEC', reason: 'Permission denied' },
  209: { step: 'STDOUT', reason: 'No such file or directory' },
  217: { step: 'USER', reason: 'No such process' },
} as const;

type Running = ReturnType<ProcessTable['start']>;

/** Something that the runner has to do: start a command of a unit, or bring a signal to one. */
type Work =
  | { kind: 'start'; machine: string; pid: number; execute: UnitExecution }
  | { kind: 'signal'; machine: string; pid: number }
  | { kind: 'emptied'; machine: string; unit: string };

/** Whether it is an agent of the cluster's, not a command of a unit file. */
const isAgent = ({ call, fenceRun }: UnitExecution): boolean => call !== undefined || fenceRun !== undefined;

/**
 * Has the shell run the commands of units that no behaviour stands for (a student's script, `python3 -m http.server`),
 * and the programs that the cluster's daemons run as resource and fence agents. What is to run stands in the process records; after
 * a load or a fork, what was running starts again.
 */
export class UnitRunner {
  readonly #table: ProcessTable;
  readonly #running = new Map<string, Running>();
  /** Process tables that had nothing to do when last seen. */
  readonly #seen = new Map<string, unknown>();
  /** The machines when all of them were last seen so. */
  #idle: World['machines'] | null = null;
  /** Where the cluster's daemons hear of their agents: loaded as soon as one is run. */
  #runListenerOf: typeof runListenerOf | null = null;

  constructor(table: ProcessTable) {
    this.#table = table;
    table.runtime.spawn('systemd', async (task) => {
      for (;;) {
        const work = await task.until(() => this.#nextWork(table.runtime.world));
        if (!work) return;
        if (work.kind === 'start') {
          await table.ready();
          if (isAgent(work.execute))
            this.#runListenerOf ??= (await import('../../../agents/run-listener')).runListenerOf;
          // The new process inherits the cause, which ties a power cut to the fencing that made it.
          task.cause = this.#listener(work.execute)?.cause?.(table.runtime.world, work.machine) ?? null;
          this.#start(work.machine, work.pid, work.execute);
          task.cause = null;
        } else if (work.kind === 'signal') this.#signal(work.machine, work.pid);
        else table.runtime.transact((world) => unitEmptied(world, work.machine, work.unit));
      }
    });
  }

  #nextWork(world: World): Work | undefined {
    if (world.machines === this.#idle) return undefined;
    for (const name in world.machines) {
      const machine = entryOf(world.machines, name);
      const processes = machine?.processes;
      if (!processes || this.#seen.get(name) === processes) continue;
      for (const record of recordsOf(processes)) {
        const work = (record.execute || record.signals) && this.#workFor(name, record);
        if (work) return work;
      }
      const unit = emptiedUnit(machine);
      if (unit !== undefined) return { kind: 'emptied', machine: name, unit };
      this.#seen.set(name, processes);
    }
    this.#idle = world.machines;
    return undefined;
  }

  #workFor(machine: string, record: ProcessRecord): Work | undefined {
    const { execute, pid } = record;
    if (execute && !this.#running.has(this.#key(machine, pid))) return { kind: 'start', machine, pid, execute };
    return record.signals && record.signals.length > 0 ? { kind: 'signal', machine, pid } : undefined;
  }

  #listener(execute: UnitExecution): AgentRunListener | null {
    if (!isAgent(execute)) return null;
    if (!this.#runListenerOf) throw new Error('an agent runs whose daemon was never loaded');
    return this.#runListenerOf(execute);
  }

  #key(machine: string, pid: number): string {
    return `${machine}/${entryOf(this.#table.runtime.world.machines, machine)?.boot ?? 0}/${pid}`;
  }

  #start(machineName: string, pid: number, execute: UnitExecution): void {
    const { runtime } = this.#table;
    const machine = runtime.world.machines[machineName];
    const credentials = machine && credentialsFor(machine, execute.user);
    if (!machine || !credentials) {
      this.#failed(machineName, pid, execute, 217);
      return;
    }
    const path = execute.env.PATH ?? '/usr/sbin:/usr/bin';
    const found = this.#table.resolve(execute.argv, { machine, path, cwd: execute.cwd, as: credentials });
    if (found.kind === 'failed') {
      this.#failed(machineName, pid, execute, 203);
      return;
    }
    const { program } = found;
    const body: Program = async (process) => (await loadProgram(program))(process);
    const listener = this.#listener(execute);
    const streams = listener ? this.#pipes(machineName, listener) : this.#output(machineName, pid, execute);
    if (!streams) return;
    const process = this.#table.start(found.argv, body, {
      machine: machineName,
      credentials,
      env: execute.env,
      cwd: execute.cwd,
      ...(listener ? { umask: DAEMON_UMASK } : {}),
      ...(execute.stdin === undefined ? {} : { stdin: new TextFile(execute.stdin) }),
      stdout: streams.stdout,
      stderr: streams.stderr,
    });
    for (const writer of streams.writers) writer.pid = process.pid;
    const key = this.#key(machineName, process.pid);
    this.#running.set(key, process);
    process.atEnd.push(() => this.#ended(machineName, process, execute, key));
    runtime.transact((world) => {
      unitProcessTaken(world, machineName, pid, process.pid);
      listener?.taken(world, machineName, pid, process.pid);
    });
  }

  /** The streams of a unit's command; undefined if a file among them can't be opened, which ends it. */
  #output(machineName: string, pid: number, execute: UnitExecution): UnitStreams | undefined {
    try {
      return unitOutput(this.#table, machineName, execute);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.#failed(machineName, pid, execute, 209);
      return undefined;
    }
  }

  /** What an agent writes goes to the daemon that runs it. */
  #pipes(machineName: string, listener: AgentRunListener): UnitStreams {
    const { runtime } = this.#table;
    const pipe = (stream: 'stdout' | 'stderr'): Output & { pid: number } => ({
      pid: 0,
      isTerminal: false,
      async write(text: string) {
        runtime.transact((world) => listener.wrote(world, machineName, this.pid, stream, text));
      },
    });
    const [stdout, stderr] = [pipe('stdout'), pipe('stderr')];
    return { stdout, stderr, writers: [stdout, stderr] };
  }

  /** A command that can't be executed ends at once, as exec would. */
  #failed(machineName: string, pid: number, execute: UnitExecution, status: keyof typeof STEPS): void {
    const listener = this.#listener(execute);
    if (listener) {
      const end: ScriptEnd = status === 203 ? 'absent' : 'barred';
      this.#table.runtime.transact((world) => listener.ended(world, machineName, pid, end));
      return;
    }
    this.#table.runtime.transact((world) => {
      const machine = world.machines[machineName];
      if (!machine) return;
      const name = (execute.argv[0] ?? '').replace(/^.*\//, '').slice(0, 15);
      const { step, reason } = STEPS[status];
      logTo(world, machine, {
        identifier: `(${name})`,
        pid,
        unit: execute.unit,
        priority: 4,
        message: `${execute.unit}: Failed at step ${step} spawning ${execute.argv[0]}: ${reason}`,
      });
      unitProcessEnded(world, machineName, pid, { kind: 'exited', status });
    });
  }

  #signal(machineName: string, pid: number): void {
    const { runtime } = this.#table;
    const names = runtime.world.machines[machineName]?.processes[pid]?.signals ?? [];
    const process = this.#running.get(this.#key(machineName, pid)) ?? this.#table.find(machineName, pid);
    runtime.transact((world) => {
      const record = world.machines[machineName]?.processes[pid];
      if (record) delete record.signals;
    });
    // An agent is ended with all that it has started.
    const execute = runtime.world.machines[machineName]?.processes[pid]?.execute;
    const whole = process !== undefined && execute !== undefined && isAgent(execute);
    for (const name of names) (whole ? process.group : process)?.signal(name as SignalName);
  }

  /** `key`: under which it is among the running ones. It stays there until its record is gone, else it would be run again. */
  #ended(machineName: string, process: Running, execute: UnitExecution, key: string): void {
    const { runtime } = this.#table;
    if (runtime.world.machines[machineName]?.boot !== process.boot) {
      this.#running.delete(key);
      return;
    }
    runtime.spawn('systemd', async () => {
      // Its status is set by now: this task's turn comes after the end of the process.
      runtime.transact((world) => this.#report(world, machineName, process, execute));
      this.#running.delete(key);
    });
  }

  #report(world: World, machineName: string, process: Running, execute: UnitExecution): void {
    const { endedBy, pid } = process;
    const status = process.status ?? 0;
    const listener = this.#listener(execute);
    if (listener) listener.ended(world, machineName, pid, endedBy ? `signal ${endedBy}` : status);
    else {
      const how: ServiceEnd = endedBy ? { kind: 'signal', signal: endedBy } : { kind: 'exited', status };
      unitProcessEnded(world, machineName, pid, how);
    }
  }
}
