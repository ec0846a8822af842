import { cancelEvent, schedule } from '../../kernel/events';
import { record } from '../../kernel/history';
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { JobResult, ServiceEnd, UnitState } from '../../world/unit';
import type { World } from '../../world/world';
import { findUser } from '../accounts';
import { readFileIfThere } from '../files';
import type { ServiceBehaviour } from '../service';
import { expandSpecifiers, type UnitDefinition } from '../unitfile';
import { type ExecCommand, execCommands, missingEnvironmentFile } from './commandline';
import { failedAssertion, skippedMessage, unmetCondition } from './conditions';
import { makeServiceDirectories } from './directories';
import { endText, isClean, resultOf } from './ends';
import { SIGNAL_NUMBERS } from './exits';
import { finishUnitJob } from './jobs';
import { openOutputFiles } from './output-files';
import {
  addProcess,
  commandName,
  enterWorkingDirectory,
  launch,
  removeUnitProcesses,
  unitProcesses,
} from './processes';
import { finishService, restartKey, runPowerAction, scheduleUnitDown } from './service-end';
import { noticeUnitSettings } from './setting-support';
import { signalsOf, signalUnit } from './signals';
import { behaviourFor, canReload, hasOwnCommand, isStage, STAGES, type Stage, stageCommands } from './stages';
import { logLeftoverProcesses, startedTooOften } from './starts';
import {
  ensureState,
  loadedUnit,
  type ServiceType,
  serviceType,
  setActive,
  statusName,
  unitDefinition,
  unitLog,
} from './state';
import { readSettings } from './sysconfig';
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
    'unit.down': { machine: string; unit: string; success: boolean; main?: ServiceEnd };
  }
}

/** Ms until a daemon that is not simulated reports readiness, and until a `Type=exec` program has been executed. */
const OPAQUE_START_MS = 30;
const EXEC_MS = 6;

function isImmediate(type: ServiceType): boolean {
  return type === 'simple' || type === 'idle';
}

/** Runs a service's start job. Returns `running` while the start is still in progress. */
export function startService(world: World, machine: Machine, unit: string): JobResult | 'running' {
  const state = ensureState(world, machine, unit);
  if (state.active === 'activating' && state.sub !== 'auto-restart') return 'running';
  cancelEvent(world, restartKey(machine, unit));
  state.loaded = loadedUnit(machine, unit) ?? null;
  const definition = unitDefinition(machine, unit);
  state.checkedAt = world.now;
  const unmet = unmetCondition(machine, unit);
  state.conditionMet = unmet === null;
  if (unmet !== null) {
    unitLog(world, machine, unit, skippedMessage(statusName(machine, unit), unmet));
    return 'done';
  }
  delete state.assertFailed;
  if (failedAssertion(machine, unit) !== null) {
    state.assertFailed = true;
    unitLog(world, machine, unit, `${unit}: Starting requested but asserts failed.`, 5);
    unitLog(world, machine, unit, `Assertion failed for ${statusName(machine, unit)}.`, 3);
    return 'assert';
  }
  // The start limit is checked after the conditions, so that skipped starts do not count towards it.
  if (startedTooOften(world, state, definition)) {
    unitLog(world, machine, unit, `${unit}: Start request repeated too quickly.`, 4);
    if (state.result === 'success') state.result = 'start-limit-hit';
    failBeforeSpawn(world, machine, unit);
    runPowerAction(world, machine, definition.last('Unit', 'StartLimitAction'));
    return 'failed';
  }
  Object.assign(state, { result: 'success', commands: [], exitStatus: null, mainPid: 0, controlPid: 0 });
  delete state.end;
  delete state.statusText;
  if (hasOwnCommand(machine, unit)) state.ownCommand = true;
  else delete state.ownCommand;
  const missing = missingEnvironmentFile(machine, unit, definition);
  if (missing !== null) {
    unitLog(world, machine, unit, `${unit}: Failed to load environment files: No such file or directory`, 4);
    unitLog(world, machine, unit, `${unit}: Failed to run 'start' task: No such file or directory`, 4);
    state.result = 'resources';
    failBeforeSpawn(world, machine, unit);
    record(world, 'unit.failed', machine.name, { unit, result: 'resources', path: missing });
    return 'failed';
  }
  readSettings(world, machine, unit, definition);
  noticeUnitSettings(world, machine, unit, definition);
  logLeftoverProcesses(world, machine, unit);
  makeServiceDirectories(world, machine, unit, definition);
  const lasts = (['ExecCondition', 'ExecStartPre', 'ExecStartPost'] as const).some(
    (stage) => stageCommands(machine, unit, stage).length > 0,
  );
  if (lasts || !isImmediate(serviceType(definition))) {
    unitLog(world, machine, unit, `Starting ${statusName(machine, unit)}...`);
  }
  enterStage(world, machine, unit, 'ExecCondition');
  const after = entryOf(machine.units, unit)?.active;
  if (after === 'failed') return 'failed';
  return after === 'activating' || after === 'deactivating' ? 'running' : 'done';
}

/** Fails a service's start before any process has been spawned. */
function failBeforeSpawn(world: World, machine: Machine, unit: string): void {
  const { result } = ensureState(world, machine, unit);
  unitLog(world, machine, unit, `${unit}: Failed with result '${result}'.`, 4);
  setActive(world, machine, unit, 'failed', 'failed');
  unitLog(world, machine, unit, `Failed to start ${statusName(machine, unit)}.`, 3);
  scheduleUnitDown(world, machine, unit, undefined, false);
}

/** Starts the first command of a stage such as `ExecStartPre=`, or moves to the next stage if it has none. */
function enterStage(world: World, machine: Machine, unit: string, stage: Stage): void {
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

function runCommand(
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
function stageDone(world: World, machine: Machine, unit: string, stage: Stage): void {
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

/** Handles the exit of a service's control process, such as an `ExecStartPre=` command. */
function controlEnded(world: World, machine: Machine, unit: string, how: ServiceEnd): void {
  const state = ensureState(world, machine, unit);
  state.controlPid = 0;
  const { phase } = state;
  if (!phase) return;
  if (!isStage(phase.setting)) {
    forkingParentEnded(world, machine, unit, how);
    return;
  }
  const stage = phase.setting;
  const commands = stageCommands(machine, unit, stage);
  const clean = isClean(unitDefinition(machine, unit), how, true) || commands[phase.index]?.ignoreFailure;
  const next = commands[phase.index + 1];
  if (clean && next) {
    runCommand(world, machine, unit, stage, phase.index + 1, next);
    return;
  }
  if (clean) {
    stageDone(world, machine, unit, stage);
    return;
  }
  state.phase = null;
  // An `ExecCondition=` exit status of 1 to 254 skips the unit instead of failing it.
  const skipped = stage === 'ExecCondition' && how.kind === 'exited' && how.status < 255;
  if (!skipped) unitLog(world, machine, unit, `${unit}: Control process exited, ${endText(how)}`, 5);
  if (stage === 'ExecReload') {
    finishReload(world, machine, unit, false);
    return;
  }
  if (state.result === 'success') state.result = skipped ? 'exec-condition' : resultOf(how);
  if (stage === 'ExecStopPost') finishService(world, machine, unit);
  else terminate(world, machine, unit);
}

/** Starts a service's main process: its simulated daemon if it has one, otherwise its `ExecStart=` command. */
function startMain(world: World, machine: Machine, unit: string): void {
  setActive(world, machine, unit, 'activating', 'start');
  const definition = unitDefinition(machine, unit);
  const type = serviceType(definition);
  armTimeout(world, machine, unit, startTimeout(definition, type === 'oneshot' ? null : DEFAULT_TIMEOUT));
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
  const begun = behaviour.start(world, machine, pid);
  const event = { machine: machine.name, unit, pid };
  if (begun.kind === 'failed') {
    schedule(world, begun.after, 'unit.exit', { ...event, status: begun.status }, { machine: machine.name });
  } else if (begun.kind === 'starting' && !ready) {
    schedule(world, begun.readyAfter, 'unit.ready', event, { machine: machine.name });
  } else addChildren(world, machine, unit);
}

/** Adds a simulated daemon's child processes to the process table. */
function addChildren(world: World, machine: Machine, unit: string): void {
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
function runMain(world: World, machine: Machine, unit: string, index: number): void {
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

/** Handles the exit of a `Type=forking` service's initial process. */
function forkingParentEnded(world: World, machine: Machine, unit: string, how: ServiceEnd): void {
  const state = ensureState(world, machine, unit);
  const definition = unitDefinition(machine, unit);
  const command = execCommands(machine, unit, definition, 'ExecStart')[0];
  state.phase = null;
  if (!isClean(definition, how, true) && !command?.ignoreFailure) {
    unitLog(world, machine, unit, `${unit}: Control process exited, ${endText(how)}`, 5);
    state.result = resultOf(how);
    terminate(world, machine, unit);
    return;
  }
  state.mainPid = daemonPid(machine, unit, definition);
  enterStage(world, machine, unit, 'ExecStartPost');
}

/**
 * Finds a forking service's main pid in `PIDFile=`, or else takes its only process with parent 1. Returns 0 if it is
 * unknown.
 */
function daemonPid(machine: Machine, unit: string, definition: UnitDefinition): number {
  const file = definition.last('Service', 'PIDFile');
  const path = file && expandSpecifiers(file.startsWith('/') ? file : `/run/${file}`, unit, machine.hostname);
  const pid = Number(path && readFileIfThere(machine, path)?.trim());
  if (pid > 0 && machine.processes[pid]) return pid;
  const [orphan, ...others] = unitProcesses(machine, unit).filter(({ ppid }) => ppid === 1);
  return others.length === 0 ? (orphan?.pid ?? 0) : 0;
}

/** Continues a start once the main process is ready or has been executed, or a simulated oneshot has finished. */
export function mainReady(world: World, machine: Machine, unit: string): void {
  const state = entryOf(machine.units, unit);
  if (state?.active !== 'activating' || state.sub !== 'start') return;
  if (behaviourFor(machine, unit) && serviceType(unitDefinition(machine, unit)) === 'oneshot') {
    delete machine.processes[state.mainPid];
    recordExit(state, state.mainPid, { kind: 'exited', status: 0 });
    state.mainPid = 0;
  }
  state.phase = null;
  enterStage(world, machine, unit, 'ExecStartPost');
  if (entryOf(machine.units, unit)?.mainPid) addChildren(world, machine, unit);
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

/** Runs a service's stop job. Returns `running` while the stop is still in progress. */
export function stopService(world: World, machine: Machine, unit: string): JobResult | 'running' {
  const state = entryOf(machine.units, unit);
  if (!state || state.active === 'inactive' || state.active === 'failed') return 'done';
  if (state.sub === 'auto-restart') {
    cancelEvent(world, restartKey(machine, unit));
    setActive(world, machine, unit, 'inactive', 'dead');
    unitLog(world, machine, unit, `Stopped ${statusName(machine, unit)}.`);
    return 'done';
  }
  const was = state.active;
  state.end = { ...state.end, asked: true };
  if (was === 'deactivating') return 'running';
  unitLog(world, machine, unit, `Stopping ${statusName(machine, unit)}...`);
  state.phase = null;
  if (was === 'activating') terminate(world, machine, unit);
  else enterStop(world, machine, unit);
  return entryOf(machine.units, unit)?.active === 'deactivating' ? 'running' : 'done';
}

/** Begins stopping an active service with `ExecStop=`, which also runs if the main process exited by itself. */
function enterStop(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  state.end ??= { asked: false };
  state.controlPid = 0;
  enterStage(world, machine, unit, 'ExecStop');
}

/** Sends the stop signal to a service's remaining processes. */
function terminate(world: World, machine: Machine, unit: string): void {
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
function enterStopPost(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  const mode = signalsOf(unitDefinition(machine, unit)).mode;
  if (mode === 'control-group' || mode === 'mixed') removeUnitProcesses(machine, unit);
  state.controlPid = 0;
  enterStage(world, machine, unit, 'ExecStopPost');
}

/** Handles the exit of a unit's process, other than the main process of a simulated daemon. */
export function processEnded(world: World, machine: Machine, unit: string, pid: number, how: ServiceEnd): void {
  const execution = machine.processes[pid]?.execute;
  delete machine.processes[pid];
  if (execution) behaviourFor(machine, unit)?.executed?.(world, machine, execution, how);
  for (const child of unitProcesses(machine, unit)) if (child.ppid === pid) child.ppid = 1;
  const state = entryOf(machine.units, unit);
  if (!state) return;
  recordExit(state, pid, how);
  if (pid === state.controlPid) controlEnded(world, machine, unit, how);
  else if (pid === state.mainPid) mainEnded(world, machine, unit, how);
  else if (state.sub === 'stop-sigterm') continueStopIfDone(world, machine, unit);
}

/** Handles the control group of a service without a known main process becoming empty. */
export function groupEmptied(world: World, machine: Machine, unit: string): void {
  if (entryOf(machine.units, unit)?.sub === 'running') enterStop(world, machine, unit);
  else enterStopPost(world, machine, unit);
}

/** Continues a stop once all processes that `KillMode=` waits for have exited. */
function continueStopIfDone(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  const onlyMain = signalsOf(unitDefinition(machine, unit)).mode !== 'control-group';
  if (state.mainPid === 0 && (onlyMain || unitProcesses(machine, unit).length === 0))
    enterStopPost(world, machine, unit);
}

/** Records the exit status of an `Exec…=` command for `systemctl status`. */
function recordExit(state: UnitState, pid: number, how: ServiceEnd): void {
  const entry = state.commands.find((command) => command.pid === pid);
  if (!entry) return;
  entry.code = how.kind === 'exited' ? 'exited' : 'killed';
  entry.status = how.kind === 'exited' ? how.status : how.kind === 'signal' ? how.signal : 'TERM';
}

/** Handles the end of a service's main process, whether it exited, was killed or was stopped. */
export function mainEnded(world: World, machine: Machine, unit: string, how: ServiceEnd): void {
  const state = ensureState(world, machine, unit);
  const definition = unitDefinition(machine, unit);
  const oneshot = serviceType(definition) === 'oneshot';
  const { active, sub, phase } = state;
  recordExit(state, state.mainPid, how);
  state.exitStatus =
    how.kind === 'signal' ? (entryOf(SIGNAL_NUMBERS, how.signal) ?? 0) : how.kind === 'exited' ? how.status : 0;
  const index = phase?.setting === 'ExecStart' ? phase.index : 0;
  const command = execCommands(machine, unit, definition, 'ExecStart')[index];
  const clean = isClean(definition, how, oneshot) || command?.ignoreFailure === true;
  if (!clean) {
    unitLog(world, machine, unit, `${unit}: Main process exited, ${endText(how)}`, 5);
    if (state.result === 'success') state.result = resultOf(how);
  }
  removeMainProcess(world, machine, unit, how);
  if (clean && oneshot && sub === 'start') {
    runMain(world, machine, unit, index + 1);
    return;
  }
  if (active === 'activating' && sub === 'start') {
    // A notify or dbus service must not end before it is ready.
    if (clean) state.result = 'protocol';
    state.end = { asked: state.end?.asked ?? false, main: how };
    terminate(world, machine, unit);
    return;
  }
  if (clean && active === 'active' && definition.flag('Service', 'RemainAfterExit', false)) {
    setActive(world, machine, unit, 'active', 'exited');
    return;
  }
  state.end = { asked: state.end?.asked ?? false, main: how };
  // A running control process is not interrupted: the service moves on when that process exits.
  if (active === 'active') enterStop(world, machine, unit);
  else if (sub === 'stop-sigterm') continueStopIfDone(world, machine, unit);
}

/** Removes a service's main process and, for a simulated daemon, its runtime state and child processes. */
function removeMainProcess(world: World, machine: Machine, unit: string, how: ServiceEnd): void {
  const state = ensureState(world, machine, unit);
  const behaviour = behaviourFor(machine, unit);
  delete machine.processes[state.mainPid];
  state.mainPid = 0;
  state.startedAt = null;
  if (!behaviour) return;
  behaviour.ended(world, machine, state.end?.asked ? { kind: 'stopped' } : how);
  // With `KillMode=process`, children survive only if the main process was killed. A daemon that exits cleanly ends
  // them itself.
  const keep = unitDefinition(machine, unit).last('Service', 'KillMode') === 'process' && !state.end?.asked;
  if (keep && how.kind === 'signal') return;
  for (const { pid } of unitProcesses(machine, unit)) if (pid !== state.controlPid) delete machine.processes[pid];
}

/** Handles a service's start, stop or reload timeout, or the expiry of `RuntimeMaxSec=`. */
export function handleTimeout(world: World, machine: Machine, unit: string): void {
  const state = entryOf(machine.units, unit);
  if (!state) return;
  const warn = (message: string, priority = 4) => unitLog(world, machine, unit, `${unit}: ${message}`, priority);
  const definition = unitDefinition(machine, unit);
  const { sub } = state;
  if (sub === 'reload') {
    warn('Reload operation timed out. Killing reload process.');
    delete machine.processes[state.controlPid];
    state.controlPid = 0;
    finishReload(world, machine, unit, false);
    return;
  }
  if (sub !== 'stop-sigterm' || state.result === 'success') state.result = 'timeout';
  if (state.active === 'active') {
    warn('Service reached runtime time limit. Stopping.');
    enterStop(world, machine, unit);
  } else if (state.active === 'activating' && sub !== 'auto-restart') {
    warn(`${sub} operation timed out. Terminating.`);
    terminate(world, machine, unit);
  } else if (sub === 'stop') {
    warn('Stopping timed out. Terminating.');
    delete machine.processes[state.controlPid];
    terminate(world, machine, unit);
  } else if (sub === 'stop-post') {
    warn(`State '${sub}' timed out. Terminating.`);
    removeUnitProcesses(machine, unit);
    finishService(world, machine, unit);
  } else if (state.active === 'deactivating') {
    if (!definition.flag('Service', 'SendSIGKILL', true)) {
      warn(`State '${sub}' timed out. Skipping SIGKILL.`);
      state.mainPid = 0;
      enterStage(world, machine, unit, 'ExecStopPost');
      return;
    }
    warn(`State '${sub}' timed out. Killing.`);
    for (const { pid, command } of unitProcesses(machine, unit)) {
      warn(`Killing process ${pid} (${commandName(command)}) with signal SIGKILL.`, 5);
    }
    const how: ServiceEnd = { kind: 'signal', signal: 'KILL' };
    if (state.mainPid > 0) mainEnded(world, machine, unit, how);
    if (entryOf(machine.units, unit)?.sub === 'stop-sigterm') enterStopPost(world, machine, unit);
  }
}

/** Runs a service's reload job. Returns `running` while an `ExecReload=` command is in progress. */
export function reloadService(world: World, machine: Machine, unit: string): JobResult | 'running' {
  if (!canReload(machine, unit)) return 'invalid';
  const behaviour = behaviourFor(machine, unit);
  const state = ensureState(world, machine, unit);
  unitLog(world, machine, unit, `Reloading ${statusName(machine, unit)}...`);
  behaviour?.reload?.(world, machine);
  const own = stageCommands(machine, unit, 'ExecReload');
  state.commands = state.commands.filter((entry) => entry.setting !== 'ExecReload');
  for (const { line, text } of execCommands(machine, unit, unitDefinition(machine, unit), 'ExecReload')) {
    if (own.some((command) => command.line === line)) continue;
    const pid = machine.nextPid++;
    state.commands.push({ setting: 'ExecReload', command: text, pid, code: 'exited', status: 0 });
  }
  setActive(world, machine, unit, 'reloading', 'reload');
  const [first] = own;
  if (first) runCommand(world, machine, unit, 'ExecReload', 0, first);
  else finishReload(world, machine, unit, true);
  return entryOf(machine.units, unit)?.active === 'reloading' ? 'running' : 'done';
}

function finishReload(world: World, machine: Machine, unit: string, success: boolean): void {
  enterRunning(world, machine, unit);
  const name = statusName(machine, unit);
  unitLog(world, machine, unit, success ? `Reloaded ${name}.` : `Reload failed for ${name}.`, success ? 6 : 3);
  finishUnitJob(world, machine, unit, success ? 'done' : 'failed', 'reload');
}
