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
import { afterEnd, finish, restartKey, takeAction } from './service-end';
import { noticeUnitSettings } from './setting-support';
import { signalsOf, signalUnit } from './signals';
import { behaviourFor, canReload, hasOwnCommand, isStage, STAGES, type Stage, stageCommands } from './stages';
import { mentionLeftOvers, startedTooOften } from './starts';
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

// The stages of a service's life lead into one another in a circle, and so stand together.

declare module '../../kernel/events' {
  interface EventMap {
    /** A behaviour's start took its time: the unit is up. */
    'unit.ready': { machine: string; unit: string; pid: number };
    /** A behaviour's main process ends with a status. */
    'unit.exit': { machine: string; unit: string; pid: number; status: number };
    /** A behaviour's stop took its time. */
    'unit.stopped': { machine: string; unit: string; pid: number };
    /** `RestartSec=` is over. */
    'unit.restart': { machine: string; unit: string };
    /** A unit is down for good: units that are bound to it follow. */
    'unit.down': { machine: string; unit: string; success: boolean; main?: ServiceEnd };
  }
}

/** What an opaque daemon takes until it says that it is ready, and a program until it is executed. */
const OPAQUE_START_MS = 30;
const EXEC_MS = 6;

function isImmediate(type: ServiceType): boolean {
  return type === 'simple' || type === 'idle';
}

/** Starts a service on a draft. */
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
  // A start that was skipped doesn't count.
  if (startedTooOften(world, state, definition)) {
    unitLog(world, machine, unit, `${unit}: Start request repeated too quickly.`, 4);
    if (state.result === 'success') state.result = 'start-limit-hit';
    failAtOnce(world, machine, unit);
    takeAction(world, machine, definition.last('Unit', 'StartLimitAction'));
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
    failAtOnce(world, machine, unit);
    record(world, 'unit.failed', machine.name, { unit, result: 'resources', path: missing });
    return 'failed';
  }
  readSettings(world, machine, unit, definition);
  noticeUnitSettings(world, machine, unit, definition);
  mentionLeftOvers(world, machine, unit);
  makeServiceDirectories(world, machine, unit, definition);
  const lasts = (['ExecCondition', 'ExecStartPre', 'ExecStartPost'] as const).some(
    (stage) => stageCommands(machine, unit, stage).length > 0,
  );
  if (lasts || !isImmediate(serviceType(definition))) {
    unitLog(world, machine, unit, `Starting ${statusName(machine, unit)}...`);
  }
  enter(world, machine, unit, 'ExecCondition');
  const after = entryOf(machine.units, unit)?.active;
  if (after === 'failed') return 'failed';
  return after === 'activating' || after === 'deactivating' ? 'running' : 'done';
}

/** A start that comes to nothing before any process has run. */
function failAtOnce(world: World, machine: Machine, unit: string): void {
  const { result } = ensureState(world, machine, unit);
  unitLog(world, machine, unit, `${unit}: Failed with result '${result}'.`, 4);
  setActive(world, machine, unit, 'failed', 'failed');
  unitLog(world, machine, unit, `Failed to start ${statusName(machine, unit)}.`, 3);
  afterEnd(world, machine, unit, undefined, false);
}

/** Runs a stage's commands one after the other; without any, goes on at once. */
function enter(world: World, machine: Machine, unit: string, stage: Stage): void {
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

/** All commands of a stage have run. */
function stageDone(world: World, machine: Machine, unit: string, stage: Stage): void {
  const state = ensureState(world, machine, unit);
  state.phase = null;
  switch (stage) {
    case 'ExecCondition':
      enter(world, machine, unit, 'ExecStartPre');
      break;
    case 'ExecStartPre':
      startMain(world, machine, unit);
      break;
    case 'ExecStartPost':
      comeUp(world, machine, unit);
      break;
    case 'ExecReload':
      reloaded(world, machine, unit, true);
      break;
    case 'ExecStop':
      terminate(world, machine, unit);
      break;
    case 'ExecStopPost':
      finish(world, machine, unit);
  }
}

/** A command beside the main process has ended. */
function controlEnded(world: World, machine: Machine, unit: string, how: ServiceEnd): void {
  const state = ensureState(world, machine, unit);
  state.controlPid = 0;
  const { phase } = state;
  if (!phase) return;
  if (!isStage(phase.setting)) {
    forked(world, machine, unit, how);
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
  // A condition says no with 1 to 254.
  const skipped = stage === 'ExecCondition' && how.kind === 'exited' && how.status < 255;
  if (!skipped) unitLog(world, machine, unit, `${unit}: Control process exited, ${endText(how)}`, 5);
  if (stage === 'ExecReload') {
    reloaded(world, machine, unit, false);
    return;
  }
  if (state.result === 'success') state.result = skipped ? 'exec-condition' : resultOf(how);
  if (stage === 'ExecStopPost') finish(world, machine, unit);
  else terminate(world, machine, unit);
}

/** Starts the main process, or what stands for it. */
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
  // A daemon that forks moves to the root directory.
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
  if (ready) enter(world, machine, unit, 'ExecStartPost');
  const begun = behaviour.start(world, machine, pid);
  const event = { machine: machine.name, unit, pid };
  if (begun.kind === 'failed') {
    schedule(world, begun.after, 'unit.exit', { ...event, status: begun.status }, { machine: machine.name });
  } else if (begun.kind === 'starting' && !ready) {
    schedule(world, begun.readyAfter, 'unit.ready', event, { machine: machine.name });
  } else addChildren(world, machine, unit);
}

/** Makes process records of a behaviour's children. */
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
    enter(world, machine, unit, 'ExecStartPost');
    return;
  }
  const lasting = type !== 'oneshot' && type !== 'forking';
  const { pid, opaque, failed } = launch(world, machine, unit, definition, command, lasting);
  state.phase = { setting: 'ExecStart', index };
  state.commands.push({ setting: 'ExecStart', command: command.text, pid, code: null, status: 0 });
  state.startedAt = world.epoch + world.now;
  if (type === 'forking') {
    state.controlPid = pid;
    // A daemon that isn't simulated forks: its child stays when the control process ends.
    if (opaque) addProcess(world, machine, { command: machine.processes[pid]?.command ?? '', unit });
    return;
  }
  state.mainPid = pid;
  const event = { machine: machine.name, unit, pid };
  if (isImmediate(type)) enter(world, machine, unit, 'ExecStartPost');
  else if (type === 'exec') {
    if (!failed && !machine.processes[pid]?.execute) {
      schedule(world, EXEC_MS, 'unit.ready', event, { machine: machine.name });
    }
  } else if (opaque && type !== 'oneshot') {
    schedule(world, OPAQUE_START_MS, 'unit.ready', event, { machine: machine.name });
  }
}

/** The process that was to fork a daemon has ended. */
function forked(world: World, machine: Machine, unit: string, how: ServiceEnd): void {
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
  enter(world, machine, unit, 'ExecStartPost');
}

/** The main process of a service that forks: the one in `PIDFile=`, else the only orphan. 0: nobody knows. */
function daemonPid(machine: Machine, unit: string, definition: UnitDefinition): number {
  const file = definition.last('Service', 'PIDFile');
  const path = file && expandSpecifiers(file.startsWith('/') ? file : `/run/${file}`, unit, machine.hostname);
  const pid = Number(path && readFileIfThere(machine, path)?.trim());
  if (pid > 0 && machine.processes[pid]) return pid;
  const [orphan, ...others] = unitProcesses(machine, unit).filter(({ ppid }) => ppid === 1);
  return others.length === 0 ? (orphan?.pid ?? 0) : 0;
}

/** A main process says that it is ready, or has been executed; a behaviour's oneshot is through. */
export function mainReady(world: World, machine: Machine, unit: string): void {
  const state = entryOf(machine.units, unit);
  if (state?.active !== 'activating' || state.sub !== 'start') return;
  if (behaviourFor(machine, unit) && serviceType(unitDefinition(machine, unit)) === 'oneshot') {
    delete machine.processes[state.mainPid];
    noteEnd(state, state.mainPid, { kind: 'exited', status: 0 });
    state.mainPid = 0;
  }
  state.phase = null;
  enter(world, machine, unit, 'ExecStartPost');
  if (entryOf(machine.units, unit)?.mainPid) addChildren(world, machine, unit);
}

/** All that belongs to a start is done: the unit is up, unless its processes are gone already. */
function comeUp(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  const definition = unitDefinition(machine, unit);
  const running = state.mainPid > 0 || (unitProcesses(machine, unit).length > 0 && !state.end);
  if (!running && (state.result !== 'success' || !definition.flag('Service', 'RemainAfterExit', false))) {
    wind(world, machine, unit);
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

/** Stops a service on a draft. */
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
  else wind(world, machine, unit);
  return entryOf(machine.units, unit)?.active === 'deactivating' ? 'running' : 'done';
}

/** A service that was up goes down in order: `ExecStop=` first, whoever has ended it. */
function wind(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  state.end ??= { asked: false };
  state.controlPid = 0;
  enter(world, machine, unit, 'ExecStop');
}

/** Asks what is left of a service to end. */
function terminate(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  state.end ??= { asked: false };
  state.phase = null;
  const behaviour = behaviourFor(machine, unit);
  const definition = unitDefinition(machine, unit);
  const engaged = behaviour !== undefined && !state.end.main && (state.mainPid > 0 || state.end.asked);
  if (!engaged && !signalUnit(world, machine, unit, definition, signalsOf(definition).kill)) {
    leave(world, machine, unit);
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

/** The processes that were asked to end have done so. */
function leave(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  const mode = signalsOf(unitDefinition(machine, unit)).mode;
  if (mode === 'control-group' || mode === 'mixed') removeUnitProcesses(machine, unit);
  state.controlPid = 0;
  enter(world, machine, unit, 'ExecStopPost');
}

/** One process of a unit without behaviour has ended. */
export function processEnded(world: World, machine: Machine, unit: string, pid: number, how: ServiceEnd): void {
  const execution = machine.processes[pid]?.execute;
  delete machine.processes[pid];
  if (execution) behaviourFor(machine, unit)?.executed?.(world, machine, execution, how);
  for (const child of unitProcesses(machine, unit)) if (child.ppid === pid) child.ppid = 1;
  const state = entryOf(machine.units, unit);
  if (!state) return;
  noteEnd(state, pid, how);
  if (pid === state.controlPid) controlEnded(world, machine, unit, how);
  else if (pid === state.mainPid) mainEnded(world, machine, unit, how);
  else if (state.sub === 'stop-sigterm') waitForRest(world, machine, unit);
}

/** None of a service's processes is left, and systemd didn't know which of them was the main one. */
export function groupEmptied(world: World, machine: Machine, unit: string): void {
  if (entryOf(machine.units, unit)?.sub === 'running') wind(world, machine, unit);
  else leave(world, machine, unit);
}

/** Goes on with a stop as soon as nobody is left that it waits for. */
function waitForRest(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  const onlyMain = signalsOf(unitDefinition(machine, unit)).mode !== 'control-group';
  if (state.mainPid === 0 && (onlyMain || unitProcesses(machine, unit).length === 0)) leave(world, machine, unit);
}

/** Writes down how a process of an `Exec…=` line ended. */
function noteEnd(state: UnitState, pid: number, how: ServiceEnd): void {
  const entry = state.commands.find((command) => command.pid === pid);
  if (!entry) return;
  entry.code = how.kind === 'exited' ? 'exited' : 'killed';
  entry.status = how.kind === 'exited' ? how.status : how.kind === 'signal' ? how.signal : 'TERM';
}

/** The main process of a service is gone: by itself, killed, or because it was asked to. */
export function mainEnded(world: World, machine: Machine, unit: string, how: ServiceEnd): void {
  const state = ensureState(world, machine, unit);
  const definition = unitDefinition(machine, unit);
  const oneshot = serviceType(definition) === 'oneshot';
  const { active, sub, phase } = state;
  noteEnd(state, state.mainPid, how);
  state.exitStatus =
    how.kind === 'signal' ? (entryOf(SIGNAL_NUMBERS, how.signal) ?? 0) : how.kind === 'exited' ? how.status : 0;
  const index = phase?.setting === 'ExecStart' ? phase.index : 0;
  const command = execCommands(machine, unit, definition, 'ExecStart')[index];
  const clean = isClean(definition, how, oneshot) || command?.ignoreFailure === true;
  if (!clean) {
    unitLog(world, machine, unit, `${unit}: Main process exited, ${endText(how)}`, 5);
    if (state.result === 'success') state.result = resultOf(how);
  }
  mainGone(world, machine, unit, how);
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
  // Whatever command runs beside it is waited for.
  if (active === 'active') wind(world, machine, unit);
  else if (sub === 'stop-sigterm') waitForRest(world, machine, unit);
}

/** Clears what the main process held. */
function mainGone(world: World, machine: Machine, unit: string, how: ServiceEnd): void {
  const state = ensureState(world, machine, unit);
  const behaviour = behaviourFor(machine, unit);
  delete machine.processes[state.mainPid];
  state.mainPid = 0;
  state.startedAt = null;
  if (!behaviour) return;
  behaviour.ended(world, machine, state.end?.asked ? { kind: 'stopped' } : how);
  // Only a killed main process leaves others behind: one that ends by itself has ended those below it.
  const keep = unitDefinition(machine, unit).last('Service', 'KillMode') === 'process' && !state.end?.asked;
  if (keep && how.kind === 'signal') return;
  for (const { pid } of unitProcesses(machine, unit)) if (pid !== state.controlPid) delete machine.processes[pid];
}

/** A start, a stop, a reload or a whole life takes too long. */
export function timedOut(world: World, machine: Machine, unit: string): void {
  const state = entryOf(machine.units, unit);
  if (!state) return;
  const say = (message: string, priority = 4) => unitLog(world, machine, unit, `${unit}: ${message}`, priority);
  const definition = unitDefinition(machine, unit);
  const { sub } = state;
  if (sub === 'reload') {
    say('Reload operation timed out. Killing reload process.');
    delete machine.processes[state.controlPid];
    state.controlPid = 0;
    reloaded(world, machine, unit, false);
    return;
  }
  if (sub !== 'stop-sigterm' || state.result === 'success') state.result = 'timeout';
  if (state.active === 'active') {
    say('Service reached runtime time limit. Stopping.');
    wind(world, machine, unit);
  } else if (state.active === 'activating' && sub !== 'auto-restart') {
    say(`${sub} operation timed out. Terminating.`);
    terminate(world, machine, unit);
  } else if (sub === 'stop') {
    say('Stopping timed out. Terminating.');
    delete machine.processes[state.controlPid];
    terminate(world, machine, unit);
  } else if (sub === 'stop-post') {
    say(`State '${sub}' timed out. Terminating.`);
    removeUnitProcesses(machine, unit);
    finish(world, machine, unit);
  } else if (state.active === 'deactivating') {
    if (!definition.flag('Service', 'SendSIGKILL', true)) {
      say(`State '${sub}' timed out. Skipping SIGKILL.`);
      state.mainPid = 0;
      enter(world, machine, unit, 'ExecStopPost');
      return;
    }
    say(`State '${sub}' timed out. Killing.`);
    for (const { pid, command } of unitProcesses(machine, unit)) {
      say(`Killing process ${pid} (${commandName(command)}) with signal SIGKILL.`, 5);
    }
    const how: ServiceEnd = { kind: 'signal', signal: 'KILL' };
    if (state.mainPid > 0) mainEnded(world, machine, unit, how);
    if (entryOf(machine.units, unit)?.sub === 'stop-sigterm') leave(world, machine, unit);
  }
}

/** Reloads a service. */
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
  else reloaded(world, machine, unit, true);
  return entryOf(machine.units, unit)?.active === 'reloading' ? 'running' : 'done';
}

function reloaded(world: World, machine: Machine, unit: string, success: boolean): void {
  comeUp(world, machine, unit);
  const name = statusName(machine, unit);
  unitLog(world, machine, unit, success ? `Reloaded ${name}.` : `Reload failed for ${name}.`, success ? 6 : 3);
  finishUnitJob(world, machine, unit, success ? 'done' : 'failed', 'reload');
}
