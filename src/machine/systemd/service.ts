// The state machine of a service unit, from `ExecCondition=` to `ExecStopPost=`. Its stages call one another
// recursively, so they share this file.

import { schedule } from '../../kernel/events';
import { record } from '../../kernel/history';
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { ServiceEnd } from '../../world/unit';
import type { World } from '../../world/world';
import { findUser } from '../accounts';
import type { ServiceBehaviour } from '../service';
import { type ExecCommand, execCommands } from './commandline';
import { canSpawn, noticeIgnoredSettings } from './daemon-settings';
import { finishUnitJob } from './jobs';
import { openOutputFiles } from './output-files';
import { addProcess, enterWorkingDirectory, launch, removeUnitProcesses, unitProcesses } from './processes';
import { finishService } from './service-end';
import { signalsOf, signalUnit } from './signals';
import { behaviourFor, STAGES, type Stage, stageCommands } from './stages';
import { ensureState, type ServiceType, serviceType, setActive, statusName, unitDefinition, unitLog } from './state';
import { armTimeout, DEFAULT_TIMEOUT, disarmTimeout, startTimeout, stopTimeout } from './timeouts';

declare module '../../kernel/events' {
  interface EventMap {
    /** A service's startup time has elapsed, so it becomes active. */
    'unit.ready': { machine: string; unit: string; pid: number };
    /** The main process of a simulated daemon exits with a status. */
    'unit.exit': { machine: string; unit: string; pid: number; status: number };
    /** A simulated daemon has finished stopping. */
    'unit.stopped': { machine: string; unit: string; pid: number };
    /** A service's `RestartSec=` delay has elapsed. */
    'unit.restart': { machine: string; unit: string };
    /** A unit has stopped and will not be restarted automatically, so its dependents must react. */
    'unit.down': { machine: string; unit: string; success: boolean; main?: ServiceEnd; wasFailed?: true };
  }
}

/** Ms until a daemon that is not simulated reports readiness, and until a `Type=exec` program has been executed. */
const OPAQUE_START_MS = 30;
const EXEC_MS = 6;

export function isImmediate(type: ServiceType): boolean {
  return type === 'simple' || type === 'idle';
}

/** Starts the first command of a stage such as `ExecStartPre=`, or moves to the next stage if it has none. */
export function enterStage(world: World, machine: Machine, unit: string, stage: Stage): void {
  const state = ensureState(world, machine, unit);
  const [command] = stageCommands(machine, unit, stage);
  if (!command) {
    stageDone(world, machine, unit, stage);
    return;
  }
  const [active, sub] = STAGES[stage];
  setActive(world, machine, unit, active, sub);
  state.commands = state.commands.filter((entry) => entry.setting !== stage);
  runCommand(world, machine, unit, stage, 0, command);
}

export function runCommand(
  world: World,
  machine: Machine,
  unit: string,
  stage: Stage,
  index: number,
  command: ExecCommand,
): void {
  const state = ensureState(world, machine, unit);
  const definition = unitDefinition(machine, unit);
  armTimeout(world, machine, unit, stage.startsWith('ExecStop') ? stopTimeout(definition) : startTimeout(definition));
  const { pid } = launch(world, machine, unit, definition, command, false);
  state.phase = { setting: stage, index };
  state.controlPid = pid;
  state.commands.push({ setting: stage, command: command.text, pid, code: null, status: 0 });
}

/** Moves a service to its next stage after all commands of the current one have succeeded. */
export function stageDone(world: World, machine: Machine, unit: string, stage: Stage): void {
  const state = ensureState(world, machine, unit);
  state.phase = null;
  switch (stage) {
    case 'ExecCondition':
      enterStage(world, machine, unit, 'ExecStartPre');
      break;
    case 'ExecStartPre':
      startMain(world, machine, unit);
      break;
    case 'ExecStartPost':
      enterRunning(world, machine, unit);
      break;
    case 'ExecReload':
      finishReload(world, machine, unit, true);
      break;
    case 'ExecStop':
      terminate(world, machine, unit);
      break;
    case 'ExecStopPost':
      finishService(world, machine, unit);
  }
}

/** Starts a service's main process: its simulated daemon if it has one, otherwise its `ExecStart=` command. */
function startMain(world: World, machine: Machine, unit: string): void {
  setActive(world, machine, unit, 'activating', 'start');
  const definition = unitDefinition(machine, unit);
  const type = serviceType(definition);
  armTimeout(world, machine, unit, startTimeout(definition, type === 'oneshot' ? null : DEFAULT_TIMEOUT));

  // A daemon that can't be spawned fails like any other command.
  if (behaviourFor(machine, unit) && !canSpawn(machine, unit)) ensureState(world, machine, unit).ownCommand = true;

  const behaviour = behaviourFor(machine, unit);
  if (behaviour) startBehaviour(world, machine, unit, behaviour, type);
  else runMain(world, machine, unit, 0);
}

function startBehaviour(
  world: World,
  machine: Machine,
  unit: string,
  behaviour: ServiceBehaviour,
  type: ServiceType,
): void {
  const definition = unitDefinition(machine, unit);
  const command = execCommands(machine, unit, definition, 'ExecStart')[0];
  const forking = type === 'forking';
  const control = forking ? machine.nextPid++ : 0;
  const shown = behaviour.command?.(machine) ?? [command?.path ?? '', ...(command?.argv.slice(1) ?? [])].join(' ');
  const uid = findUser(machine, definition.last('Service', 'User') ?? 'root')?.uid ?? 0;
  const pid = addProcess(world, machine, { command: shown, unit, uid });
  // A forking daemon changes to the root directory, so `WorkingDirectory=` does not apply to it.
  if (!forking) enterWorkingDirectory(machine, unit, definition, pid);
  openOutputFiles(world, machine, unit, definition, pid);
  const state = ensureState(world, machine, unit);
  state.mainPid = pid;
  state.startedAt = world.epoch + world.now;
  state.commands.push({
    setting: 'ExecStart',
    command: command?.text ?? '',
    pid: forking ? control : pid,
    code: forking ? 'exited' : null,
    status: 0,
  });
  const ready = isImmediate(type) || type === 'exec';
  if (ready) enterStage(world, machine, unit, 'ExecStartPost');
  noticeIgnoredSettings(world, machine, unit, behaviour);
  const begun = behaviour.start(world, machine, pid);
  const event = { machine: machine.name, unit, pid };
  if (begun.kind === 'failed') {
    schedule(world, begun.after, 'unit.exit', { ...event, status: begun.status }, { machine: machine.name });
  } else if (begun.kind === 'starting' && !ready) {
    schedule(world, begun.readyAfter, 'unit.ready', event, { machine: machine.name });
  } else addChildren(world, machine, unit);
}

/** Adds a simulated daemon's child processes to the process table. */
export function addChildren(world: World, machine: Machine, unit: string): void {
  const children = behaviourFor(machine, unit)?.children?.(machine) ?? [];
  const state = entryOf(machine.units, unit);
  if (!state || unitProcesses(machine, unit).length > 1) return;
  for (const child of children) {
    const { command, user } = typeof child === 'string' ? { command: child, user: 'root' } : child;
    const uid = findUser(machine, user)?.uid ?? 0;
    addProcess(world, machine, { command, unit, uid, ppid: state.mainPid });
  }
}

/** Runs one of the `ExecStart=` lines: only a oneshot has several. */
export function runMain(world: World, machine: Machine, unit: string, index: number): void {
  const state = ensureState(world, machine, unit);
  const definition = unitDefinition(machine, unit);
  const type = serviceType(definition);
  const command = execCommands(machine, unit, definition, 'ExecStart')[index];
  if (!command) {
    enterStage(world, machine, unit, 'ExecStartPost');
    return;
  }
  const lasting = type !== 'oneshot' && type !== 'forking';
  const { pid, opaque, failed } = launch(world, machine, unit, definition, command, lasting);
  state.phase = { setting: 'ExecStart', index };
  state.commands.push({ setting: 'ExecStart', command: command.text, pid, code: null, status: 0 });
  state.startedAt = world.epoch + world.now;
  if (type === 'forking') {
    state.controlPid = pid;
    // For a forking daemon that is not simulated, add the child process that outlives the control process.
    if (opaque) addProcess(world, machine, { command: machine.processes[pid]?.command ?? '', unit });
    return;
  }
  state.mainPid = pid;
  const event = { machine: machine.name, unit, pid };
  if (isImmediate(type)) enterStage(world, machine, unit, 'ExecStartPost');
  else if (type === 'exec') {
    if (!failed && !machine.processes[pid]?.execute) {
      schedule(world, EXEC_MS, 'unit.ready', event, { machine: machine.name });
    }
  } else if (opaque && type !== 'oneshot') {
    schedule(world, OPAQUE_START_MS, 'unit.ready', event, { machine: machine.name });
  }
}

/** Marks a service as active after a start or reload, or stops it if its processes have already exited. */
function enterRunning(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  const definition = unitDefinition(machine, unit);
  const running = state.mainPid > 0 || (unitProcesses(machine, unit).length > 0 && !state.end);
  if (!running && (state.result !== 'success' || !definition.flag('Service', 'RemainAfterExit', false))) {
    enterStop(world, machine, unit);
    return;
  }
  delete state.end;
  const wasUp = state.active === 'reloading';
  setActive(world, machine, unit, 'active', running ? 'running' : 'exited');
  disarmTimeout(world, machine, unit);
  if (wasUp) return;
  const most = definition.span('Service', 'RuntimeMaxSec', Number.POSITIVE_INFINITY);
  if (running && most !== null) armTimeout(world, machine, unit, most);
  const verb = serviceType(definition) === 'oneshot' ? 'Finished' : 'Started';
  unitLog(world, machine, unit, `${verb} ${statusName(machine, unit)}.`);
  record(world, 'unit.started', machine.name, { unit });
  finishUnitJob(world, machine, unit, 'done', 'start');
}

/** Begins stopping an active service with `ExecStop=`, which also runs if the main process exited by itself. */
export function enterStop(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  state.end ??= { asked: false };
  state.controlPid = 0;
  enterStage(world, machine, unit, 'ExecStop');
}

/** Sends the stop signal to a service's remaining processes. */
export function terminate(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  state.end ??= { asked: false };
  state.phase = null;
  const behaviour = behaviourFor(machine, unit);
  const definition = unitDefinition(machine, unit);
  const engaged = behaviour !== undefined && !state.end.main && (state.mainPid > 0 || state.end.asked);
  if (!engaged && !signalUnit(world, machine, unit, definition, signalsOf(definition).kill)) {
    enterStopPost(world, machine, unit);
    return;
  }
  setActive(world, machine, unit, 'deactivating', 'stop-sigterm');
  armTimeout(world, machine, unit, stopTimeout(definition));
  if (!engaged) return;
  const time = behaviour.stop(world, machine);
  const pid = entryOf(machine.units, unit)?.mainPid ?? 0;
  if (time !== 'asynchronous') {
    schedule(world, time, 'unit.stopped', { machine: machine.name, unit, pid }, { machine: machine.name });
  }
}

/** Removes a service's leftover processes according to `KillMode=`, then runs `ExecStopPost=`. */
export function enterStopPost(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  const mode = signalsOf(unitDefinition(machine, unit)).mode;
  if (mode === 'control-group' || mode === 'mixed') removeUnitProcesses(machine, unit);
  state.controlPid = 0;
  enterStage(world, machine, unit, 'ExecStopPost');
}

export function finishReload(world: World, machine: Machine, unit: string, hasRun: boolean): void {
  const hasFailed = entryOf(machine.units, unit)?.result !== 'success';
  const success = hasRun && !(hasFailed && behaviourFor(machine, unit)?.exitFailsReload);

  const name = statusName(machine, unit);
  unitLog(world, machine, unit, success ? `Reloaded ${name}.` : `Reload failed for ${name}.`, success ? 6 : 3);
  finishUnitJob(world, machine, unit, success ? 'done' : 'failed', 'reload');
  enterRunning(world, machine, unit);
}
