import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { ServiceEnd, UnitState } from '../../world/unit';
import type { World } from '../../world/world';
import { readFileIfThere } from '../files';
import { expandSpecifiers, type UnitDefinition } from '../unitfile';
import { execCommands } from './commandline';
import { endText, isClean, resultOf } from './ends';
import { SIGNAL_NUMBERS } from './exits';
import { unitProcesses } from './processes';
import {
  addChildren,
  enterStage,
  enterStop,
  enterStopPost,
  finishReload,
  runCommand,
  runMain,
  stageDone,
  terminate,
} from './service';
import { finishService } from './service-end';
import { signalsOf } from './signals';
import { behaviourFor, isStage, stageCommands } from './stages';
import { ensureState, serviceType, setActive, unitDefinition, unitLog } from './state';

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
