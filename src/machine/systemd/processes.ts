import { schedule } from '../../kernel/events';
import { peek, plain } from '../../kernel/plain';
import type { Machine } from '../../world/machine';
import type { ProcessRecord, UnitExecution } from '../../world/unit';
import type { World } from '../../world/world';
import { findGroup, findUser } from '../accounts';
import { commandName } from '../command-name';
import { gnuDuration } from '../duration';
import { lookup } from '../files';
import { logTo } from '../log';
import { readQuantity } from '../quantity';
import { expandSpecifiers, type UnitDefinition } from '../unitfile';
import { type ExecCommand, serviceEnvironment } from './commandline';
import { openOutputFiles } from './output-files';

declare module '../../kernel/events' {
  interface EventMap {
    /** A unit's stub process, such as `sleep` or a binary that is not simulated, exits. */
    'unit.process.exit': { machine: string; unit: string; pid: number; status: number; signal?: string };
  }
}

/** Ms that a missing or trivial program takes to exit. */
const EXEC_MS = 6;

/** Adds a process to the machine's process table and returns its pid. */
export function addProcess(
  world: World,
  machine: Machine,
  process: { command: string; unit: string | null; ppid?: number; uid?: number; pid?: number; unconfined?: boolean },
): number {
  const pid = process.pid ?? machine.nextPid++;
  machine.processes[pid] = {
    pid,
    ppid: process.ppid ?? 1,
    uid: process.uid ?? 0,
    command: process.command,
    tty: null,
    startedAt: world.now,
    state: 'S',
    unit: process.unit,
    session: false,
    ...(process.unconfined && { unconfined: true }),
  };
  return pid;
}

/** Returns a process's name as /proc/PID/comm shows it. */
export function processName(record: ProcessRecord): string {
  if (record.command.startsWith('[')) return record.command.replace(/^\[|\]$/g, '');
  return commandName(record.command.replace(/^-/, ''));
}

/** Returns the processes of a unit in order of pid. */
export function unitProcesses(machine: Machine, unit: string): ProcessRecord[] {
  // Search a snapshot, so that mutable drafts are created only for the matching processes.
  const found = Object.values(plain(peek(machine, 'processes'))).filter((process) => process.unit === unit);
  return found.map(({ pid }) => machine.processes[pid] as ProcessRecord);
}

/** Removes every process of a unit. */
export function removeUnitProcesses(machine: Machine, unit: string): void {
  for (const process of unitProcesses(machine, unit)) delete machine.processes[process.pid];
}

/** Whether a command's executable is a placeholder file with no simulated program behind it. */
function isPlaceholder(machine: Machine, command: ExecCommand): boolean {
  const inode = command.path === null ? undefined : lookup(machine, command.path);
  return (
    inode?.kind === 'file' && inode.program === undefined && !inode.content.startsWith('#!') && inode.content === ''
  );
}

/** Returns the total duration of `sleep`'s arguments in ms, or null if it is infinite. */
function sleepTime(argv: readonly string[]): number | null {
  const total = argv.reduce((sum, word) => sum + (readQuantity(word, gnuDuration) ?? 0), 0);
  return Number.isFinite(total) ? Math.round(total) : null;
}

export interface Launched {
  pid: number;
  /** Whether the process is a placeholder for a binary that is not simulated. */
  opaque: boolean;
  /** Whether the process failed before its program was executed. */
  failed: boolean;
}

/** A failure to spawn a command: systemd's name for the failed step, the exit status and the messages. */
interface SpawnFailure {
  step: string;
  status: number;
  /** The message logged before systemd's `Failed at step …` line. */
  message: string;
  reason: string;
}

function spawnFailureOf(
  machine: Machine,
  command: ExecCommand,
  found: { user: boolean; group: boolean; directory: string | null },
): SpawnFailure | null {
  const missing = 'No such file or directory';
  if (!found.user) {
    const reason = 'No such process';
    return { step: 'USER', status: 217, message: `Failed to determine user credentials: ${reason}`, reason };
  }
  if (!found.group) {
    const reason = 'No such process';
    return { step: 'GROUP', status: 216, message: `Failed to determine group credentials: ${reason}`, reason };
  }
  if (found.directory !== null && lookup(machine, found.directory)?.kind !== 'directory') {
    const message = `Changing to the requested working directory failed: ${missing}`;
    return { step: 'CHDIR', status: 200, message, reason: missing };
  }
  if (command.path !== null) return null;
  const name = command.argv[0] ?? '';
  const reason = lookup(machine, name)?.kind === 'file' ? 'Permission denied' : missing;
  return { step: 'EXEC', status: 203, message: `Failed to locate executable ${name}: ${reason}`, reason };
}

/**
 * Resolves `WorkingDirectory=`, which defaults to `/` and may be `~`. Returns null if the directory is optional (`-`)
 * and missing.
 */
function workingDirectory(machine: Machine, unit: string, definition: UnitDefinition, home: string): string | null {
  const given = definition.last('Service', 'WorkingDirectory');
  if (given === undefined) return '/';
  const path = expandSpecifiers(given.replace(/^-/, ''), unit, machine.hostname);
  const directory = path === '~' ? home : path;
  return given.startsWith('-') && lookup(machine, directory)?.kind !== 'directory' ? null : directory;
}

/** Puts a unit's process into its `WorkingDirectory=`, which keeps the file system there busy. */
export function enterWorkingDirectory(machine: Machine, unit: string, definition: UnitDefinition, pid: number): void {
  const record = machine.processes[pid];
  if (!record || definition.last('Service', 'WorkingDirectory') === undefined) return;
  const directory = workingDirectory(machine, unit, definition, findUser(machine, record.uid)?.home ?? '/');
  if (directory !== null && lookup(machine, directory)?.kind === 'directory') record.cwd = directory;
}

/** Resolves the user and directory that a command is to run with, and finds what keeps it from being spawned. */
export function spawnContext(machine: Machine, unit: string, definition: UnitDefinition, command: ExecCommand) {
  const setting = (name: string) => {
    const value = definition.last('Service', name);
    return value === undefined ? undefined : expandSpecifiers(value, unit, machine.hostname);
  };
  const wanted = command.privileged ? undefined : setting('User');
  const user = findUser(machine, wanted ?? 'root') ?? findUser(machine, Number(wanted));
  const groupName = command.privileged ? undefined : setting('Group');
  const group = groupName === undefined || (findGroup(machine, groupName) ?? findGroup(machine, Number(groupName)));
  const directory = workingDirectory(machine, unit, definition, user?.home ?? '/');

  const obstacle = spawnFailureOf(machine, command, { user: !!user, group: !!group, directory });
  return { setting, wanted, user, directory, obstacle };
}

/**
 * Spawns one command of a unit. The process ends through a scheduled event, when the shell calls `unitProcessEnded`, or
 * never. With `lasting`, a binary that is not simulated keeps running as a main process instead of exiting.
 */
export function launch(
  world: World,
  machine: Machine,
  unit: string,
  definition: UnitDefinition,
  command: ExecCommand,
  lasting: boolean,
): Launched {
  const { setting, wanted, user, directory, obstacle } = spawnContext(machine, unit, definition, command);
  const shown = [command.path ?? command.argv[0] ?? '', ...command.argv.slice(1)].join(' ').trim();
  const pid = addProcess(world, machine, { command: shown, unit, uid: user?.uid ?? 0 });
  const exit = (delay: number, status: number) =>
    schedule(
      world,
      delay,
      'unit.process.exit',
      { machine: machine.name, unit, pid, status },
      { machine: machine.name },
    );
  if (obstacle || !user || command.path === null) {
    if (obstacle) logSpawnFailure(world, machine, unit, pid, command, obstacle);
    exit(EXEC_MS, obstacle?.status ?? 203);
    return { pid, opaque: false, failed: true };
  }
  enterWorkingDirectory(machine, unit, definition, pid);
  const program = programOf(machine, command.path);
  // The shell opens the output files for the commands that it runs, so only stub processes need them opened here.
  const needsShell = !['true', 'false', 'sleep'].includes(program ?? '') && !isPlaceholder(machine, command);
  const reason = needsShell ? undefined : openOutputFiles(world, machine, unit, definition, pid)?.text;
  if (reason !== undefined) {
    const message = `Failed to set up standard output: ${reason}`;
    logSpawnFailure(world, machine, unit, pid, command, { step: 'STDOUT', status: 209, message, reason });
    exit(EXEC_MS, 209);
    return { pid, opaque: false, failed: true };
  }
  if (program === 'true' || program === 'false') exit(EXEC_MS, program === 'true' ? 0 : 1);
  else if (program === 'sleep') {
    const time = sleepTime(command.argv.slice(1));
    if (time !== null) exit(time, 0);
  } else if (!needsShell) {
    if (!lasting) exit(EXEC_MS, 0);
    return { pid, opaque: true, failed: false };
  } else {
    const record = machine.processes[pid];
    // systemd sets HOME, USER, LOGNAME and SHELL only if the unit has `User=`.
    const login: Record<string, string> =
      wanted === undefined ? {} : { HOME: user.home, USER: user.name, LOGNAME: user.name, SHELL: user.shell };
    if (record) {
      record.execute = {
        unit,
        argv: [command.path, ...command.argv.slice(1)],
        env: { ...login, ...serviceEnvironment(machine, unit, definition) },
        cwd: directory ?? '/',
        user: user.name,
        ...streamsOf(setting),
      };
    }
  }
  return { pid, opaque: false, failed: false };
}

/** Returns a service's output destinations and syslog identifier, where they differ from the defaults. */
function streamsOf(setting: (name: string) => string | undefined): Pick<UnitExecution, 'streams' | 'identifier'> {
  const stdout = setting('StandardOutput') ?? 'journal';
  const given = setting('StandardError') ?? 'inherit';
  const stderr = given === 'inherit' ? stdout : given;
  const identifier = setting('SyslogIdentifier');
  return {
    ...(stdout === 'journal' && stderr === 'journal' ? {} : { streams: { stdout, stderr } }),
    ...(identifier === undefined ? {} : { identifier }),
  };
}

function programOf(machine: Machine, path: string): string | undefined {
  const inode = lookup(machine, path);
  return inode?.kind === 'file' ? inode.program : undefined;
}

function baseOf(command: ExecCommand): string {
  const name = command.argv[0] ?? '';
  return name.slice(name.lastIndexOf('/') + 1).slice(0, 15);
}

function logSpawnFailure(
  world: World,
  machine: Machine,
  unit: string,
  pid: number,
  command: ExecCommand,
  { step, message, reason }: SpawnFailure,
): void {
  const logLine = (priority: 3 | 4, text: string) =>
    logTo(world, machine, { identifier: `(${baseOf(command)})`, pid, unit, priority, message: `${unit}: ${text}` });
  logLine(4, message);
  logLine(3, `Failed at step ${step} spawning ${command.argv[0] ?? ''}: ${reason}`);
}
