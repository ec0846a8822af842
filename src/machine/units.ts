import { type EventHandlers, type EventMap, schedule } from '../kernel/events';
import { observerOf } from '../kernel/observer';
import { isDraft, plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { closeSocketsOf } from '../network/sockets';
import type { Machine } from '../world/machine';
import type { JobType, UnitState } from '../world/unit';
import type { World } from '../world/world';
import { daemonOf } from './daemon';
import { disableLinks, type EnableResult, enableLinks } from './enablement';
import type { ServiceEnd } from './service';
import { subsystems } from './subsystem';
import { exitVariables } from './systemd/commandline';
import { dependents, graphOf } from './systemd/dependencies';
import { forgetUnit } from './systemd/forget';
import { dispatch, enqueue, type JobRequest, startedMessage, stoppedMessage, type UnitActions } from './systemd/jobs';
import { removeUnitProcesses, unitProcesses } from './systemd/processes';
import { reloadService, startService, stopService } from './systemd/service-jobs';
import { groupEmptied, mainEnded, mainReady, processEnded } from './systemd/service-processes';
import { handleTimeout } from './systemd/service-timeout';
import { behaviourFor, isReloadSignal } from './systemd/stages';
import {
  ensureState,
  isUp,
  peekUnit,
  realUnitName,
  serviceType,
  setActive,
  unitDefinition,
  unitLog,
  unitNames,
  upSubState,
} from './systemd/state';
import { elapse, rearmTimers, startTimer, stopTimer } from './systemd/timers';
import { mangleUnitName, unitType } from './unitfile';

const ownActions = (unit: string) =>
  subsystems.map(({ unitTypes }) => entryOf(unitTypes, unitType(unit))).find(Boolean);

/** Starts, stops and reloads units according to their type. */
const actions: UnitActions = {
  start(world, machine, unit) {
    if (unitType(unit) === 'timer') return startTimer(world, machine, unit);
    if (unitType(unit) === 'service') {
      const result = startService(world, machine, unit);
      rearmTimers(world, machine, unit);
      return result;
    }
    ensureState(world, machine, unit);
    const own = ownActions(unit)?.start(world, machine, unit);
    if (own) return own;
    setActive(world, machine, unit, 'active', upSubState(unit));
    unitLog(world, machine, unit, startedMessage(machine, unit));
    return 'done';
  },
  stop(world, machine, unit) {
    if (unitType(unit) === 'service') return stopService(world, machine, unit);
    const own = ownActions(unit)?.stop(world, machine, unit);
    if (own) return own;
    if (unitType(unit) === 'timer') stopTimer(world, machine, unit);
    setActive(world, machine, unit, 'inactive', 'dead');
    removeUnitProcesses(machine, unit);
    unitLog(world, machine, unit, stoppedMessage(machine, unit));
    forgetUnit(world, machine, unit);
    return 'done';
  },
  reload(world, machine, unit) {
    return unitType(unit) === 'service' ? reloadService(world, machine, unit) : 'invalid';
  },
};

export function machineOf(world: World, name: string): Machine {
  const machine = entryOf(world.machines, name);
  if (!machine) throw new Error(`no machine ${name}`);
  return machine;
}

/** Runs all jobs in a machine's systemd queue that are not blocked. */
export function settle(world: World, machine: Machine): void {
  dispatch(world, machine, actions);
}

/** Submits a job to a machine's systemd. `unit` may be an alias or lack its suffix, as when a user types it. */
export function requestJob(world: World, machineName: string, unit: string, type: JobType): JobRequest {
  const machine = machineOf(world, machineName);
  if (!isManaged(machine)) return { kind: 'error', error: { kind: 'refused', unit } };
  const request = enqueue(world, machine, realUnitName(machine, mangleUnitName(unit)), type);
  settle(world, machine);
  return request;
}

/** Whether systemd runs on a machine. */
export function isManaged(machine: Machine): boolean {
  return machine.power === 'running' || machine.power === 'stopping';
}

export function startUnit(world: World, machineName: string, unit: string): JobRequest {
  return requestJob(world, machineName, unit, 'start');
}

export function stopUnit(world: World, machineName: string, unit: string): JobRequest {
  return requestJob(world, machineName, unit, 'stop');
}

/** State of a unit; undefined while systemd hasn't loaded it (it is inactive then). */
export function unitState(machine: Machine, unit: string): UnitState | undefined {
  return entryOf(machine.units, realUnitName(machine, mangleUnitName(unit)));
}

/** Whether a unit is active. */
export function isActive(machine: Machine, unit: string): boolean {
  return isUp(unitState(machine, unit));
}

export const isInEmergency = ({ units }: Machine): boolean => units['emergency.service']?.active === 'active';

export function enableUnit(world: World, machineName: string, unit: string): EnableResult {
  const machine = machineOf(world, machineName);
  const result = enableLinks(machine, [mangleUnitName(unit)], world.epoch + world.now);
  reloadDaemon(world, machineName);
  return result;
}

export function disableUnit(world: World, machineName: string, unit: string): EnableResult {
  const machine = machineOf(world, machineName);
  const result = disableLinks(machine, [mangleUnitName(unit)], world.epoch + world.now);
  reloadDaemon(world, machineName);
  return result;
}

/** `systemctl daemon-reload`: systemd reads its units again. */
export function reloadDaemon(world: World, machineName: string): void {
  const machine = machineOf(world, machineName);
  if (!isManaged(machine)) return;
  unitLog(world, machine, '', 'Reloading.');
  for (const each of subsystems) each.reload?.(world, machine);
  for (const state of Object.values(machine.units)) {
    state.loaded = null;
    for (const command of state.commands) if (command.code !== null) command.stale = true;
  }
  for (const unit of Object.keys(machine.units)) ensureState(world, machine, unit);
}

/** Tells systemd that a simulated daemon with an asynchronous start is ready. */
export function serviceReady(world: World, machineName: string, unit: string): void {
  const machine = machineOf(world, machineName);
  mainReady(world, machine, unit);
  settle(world, machine);
}

/** Tells systemd that a service's main process has ended, whether it was stopped, exited or was killed. */
export function serviceExited(world: World, machineName: string, unit: string, how: ServiceEnd): void {
  const machine = machineOf(world, machineName);
  const state = entryOf(machine.units, unit);
  if (!state || state.active === 'inactive' || state.active === 'failed') return;
  mainEnded(world, machine, unit, how);
  settle(world, machine);
}

/** Tells systemd that a process which the shell ran for a unit has ended. */
export function unitProcessEnded(world: World, machineName: string, pid: number, how: ServiceEnd): void {
  const machine = machineOf(world, machineName);
  const unit = machine.processes[pid]?.unit;
  if (!unit) return;
  processEnded(world, machine, unit, pid, how);
  settle(world, machine);
}

/** Caches the services that have no main or control process and are waiting for their control group to empty. */
const waitingServices = new WeakMap<Machine['units'], readonly string[]>();

/** Finds a service that is waiting on its control group although no processes are left in it. */
export function emptiedUnit(machine: Machine): string | undefined {
  const { units } = machine;
  const waiting =
    waitingServices.get(units) ??
    Object.keys(units).filter((unit) => {
      const state = entryOf(units, unit);
      if (!state || state.mainPid > 0 || state.controlPid > 0 || unitType(unit) !== 'service') return false;
      return state.sub === 'stop-sigterm' || state.sub === 'running';
    });
  if (!isDraft(machine)) waitingServices.set(units, waiting);
  return waiting.find((unit) => !behaviourFor(machine, unit) && unitProcesses(machine, unit).length === 0);
}

export function unitEmptied(world: World, machineName: string, unit: string): void {
  const machine = machineOf(world, machineName);
  if (emptiedUnit(machine) === undefined) return;
  groupEmptied(world, machine, unit);
  settle(world, machine);
}

/**
 * Replaces a unit's placeholder process `pid` with the process `taken`, which the shell has started to run its command.
 */
export function unitProcessTaken(world: World, machineName: string, pid: number, taken: number): void {
  const machine = machineOf(world, machineName);
  const asked = machine.processes[pid];
  const running = machine.processes[taken];
  if (!asked || !running || asked.unit === null) return;
  running.unit = asked.unit;
  running.session = false;
  running.ppid = asked.ppid;
  if (asked.execute) running.execute = asked.execute;
  if (asked.signals) running.signals = asked.signals;
  delete machine.processes[pid];
  const known = plain(peekUnit(machine, asked.unit));
  // A daemon's children, such as agents, are not its unit's own commands.
  if (!known || ![known.mainPid, known.controlPid, ...known.commands.map((each) => each.pid)].includes(pid)) return;
  const state = entryOf(machine.units, asked.unit) as UnitState;
  if (state.mainPid === pid) state.mainPid = taken;
  if (state.controlPid === pid) state.controlPid = taken;
  for (const command of state.commands) if (command.pid === pid) command.pid = taken;
  // A `Type=exec` service is ready as soon as its program has been executed.
  if (state.mainPid === taken && serviceType(unitDefinition(machine, asked.unit)) === 'exec') {
    mainReady(world, machine, asked.unit);
    settle(world, machine);
  }
}

/**
 * Sends a signal to a daemon, a daemon's child or a unit's command. Returns false if the process does not exist or
 * belongs to a terminal session.
 */
export function killProcess(world: World, machineName: string, pid: number, signal: string): boolean {
  observerOf(world)?.(`send signal ${signal} to process ${pid}`);
  const machine = machineOf(world, machineName);
  const process = machine.processes[pid];
  if (!process || process.session) return false;
  if (signal === '0' || pid === 1) return true;
  // A kernel thread ignores every signal that it has not asked for.
  if (process.ppid === 2 && process.command.startsWith('[')) {
    daemonOf(process.command)?.signal(world, machine, pid, signal);
    return true;
  }
  const unit = process.unit;
  if (signal === 'STOP' || signal === 'TSTP' || signal === 'CONT') {
    process.state = signal === 'CONT' ? 'S' : 'T';
    if (unit) behaviourFor(machine, unit)?.suspended?.(world, machine, pid, signal !== 'CONT');
    if (process.daemon) daemonOf(process.daemon.kind)?.suspended?.(world, machine);
    return true;
  }
  if (process.execute) {
    process.signals = [...(process.signals ?? []), signal];
    return true;
  }
  if (process.daemon) {
    if (process.state === 'T' && signal !== 'KILL') {
      daemonOf(process.daemon.kind)?.signalWhileSuspended?.(machine, pid, signal);
      return true;
    }
    daemonOf(process.daemon.kind)?.signal(world, machine, pid, signal);
    settle(world, machine);
    return true;
  }
  const state = unit === null ? undefined : entryOf(machine.units, unit);
  if (unit === null || !state) {
    closeSocketsOf(machine, pid);
    delete machine.processes[pid];
    return true;
  }
  if (process.state === 'T' && signal !== 'KILL') return true;
  const behaviour = behaviourFor(machine, unit);
  if (isReloadSignal(machine, unit, signal)) {
    behaviour?.reload?.(world, machine);
    return true;
  }
  if (['CHLD', 'WINCH', 'USR1', 'USR2', 'ALRM'].includes(signal) && behaviour) return true;
  const how: ServiceEnd = { kind: 'signal', signal };
  if (state.mainPid !== pid && behaviour) {
    const command = process.command;
    delete machine.processes[pid];
    behaviour.childEnded?.(world, machine, pid, command, how);
  } else if (behaviour && (signal === 'TERM' || signal === 'INT')) stopOnSignal(world, machine, unit, pid);
  else if (behaviour) serviceExited(world, machineName, unit, how);
  else processEnded(world, machine, unit, pid, how);
  settle(world, machine);
  return true;
}

/**
 * Shuts a simulated daemon down cleanly after SIGTERM or SIGINT, as if systemd had stopped it. The daemon exits with
 * status 0.
 */
function stopOnSignal(world: World, machine: Machine, unit: string, pid: number): void {
  const time = behaviourFor(machine, unit)?.stop(world, machine) ?? 0;
  if (time === 'asynchronous') return;
  schedule(world, time, 'unit.exit', { machine: machine.name, unit, pid, status: 0 }, { machine: machine.name });
}

/**
 * Applies the dependencies of a unit that has stopped: `BindsTo=`, `OnFailure=`, `OnSuccess=`, `Upholds=` and
 * `StopWhenUnneeded=`.
 */
function unitDown(world: World, machine: Machine, { unit, main, success, wasFailed }: EventMap['unit.down']): void {
  rearmTimers(world, machine, unit);
  // If the unit has already been restarted, the units bound to it restart with it and must not be stopped.
  const { active = 'inactive' } = entryOf(machine.units, unit) ?? {};
  const bound = active === 'inactive' || active === 'failed' ? dependents(machine, unit, ['BindsTo']) : [];
  const restarts = (other: string) => machine.jobs.some((job) => job.unit === other && job.type === 'restart');
  for (const other of bound)
    if (isUp(entryOf(machine.units, other)) && !restarts(other)) enqueue(world, machine, other, 'stop');
  const kind = success ? 'OnSuccess' : 'OnFailure';
  // `OnFailure=` acts when a unit enters the failed state. Acting at each refused start could go on for ever.
  const followers = wasFailed ? [] : graphOf(machine).dependencies(machine, unit, kind);
  if (followers.length > 0) unitLog(world, machine, unit, `${unit}: Triggering ${kind}= dependencies.`);
  for (const other of followers) {
    ensureState(world, machine, other).monitor = {
      MONITOR_SERVICE_RESULT: success ? 'success' : (entryOf(machine.units, unit)?.result ?? ''),
      ...Object.fromEntries(Object.entries(exitVariables(main)).map(([name, value]) => [`MONITOR_${name}`, value])),
      MONITOR_UNIT: unit,
    };
    enqueue(world, machine, other, 'start');
  }
  for (const other of dependents(machine, unit, ['Upholds'])) {
    if (isUp(entryOf(machine.units, other))) enqueue(world, machine, unit, 'start');
  }
  for (const other of unitNames(machine)) {
    if (!isUp(peekUnit(machine, other)) || !unitDefinition(machine, other).flag('Unit', 'StopWhenUnneeded', false))
      continue;
    const needed = dependents(machine, other, ['Requires', 'Wants', 'BindsTo', 'Requisite']).some((user) => {
      const active = entryOf(machine.units, user)?.active;
      return active === 'active' || active === 'activating' || active === 'reloading' || active === 'deactivating';
    });
    if (!needed && !machine.jobs.some((job) => job.unit === other)) {
      unitLog(world, machine, other, `${other}: Unit not needed anymore. Stopping.`);
      enqueue(world, machine, other, 'stop');
    }
  }
  settle(world, machine);
}

/** Whether a pid is still a unit's main process, so that events for an earlier process can be ignored. */
function isMainPid(machine: Machine, unit: string, pid: number): boolean {
  return entryOf(machine.units, unit)?.mainPid === pid;
}

export const handlers: EventHandlers = {
  'unit.ready': (world, { machine: name, unit, pid }) => {
    const machine = machineOf(world, name);
    if (!isMainPid(machine, unit, pid) || entryOf(machine.units, unit)?.active !== 'activating') return;
    serviceReady(world, name, unit);
  },
  'unit.exit': (world, { machine: name, unit, pid, status }) => {
    if (isMainPid(machineOf(world, name), unit, pid)) serviceExited(world, name, unit, { kind: 'exited', status });
  },
  'unit.stopped': (world, { machine: name, unit, pid }) => {
    const machine = machineOf(world, name);
    const state = entryOf(machine.units, unit);
    if (state?.active !== 'deactivating') return;
    if (behaviourFor(machine, unit)) mainEnded(world, machine, unit, { kind: 'stopped' });
    else processEnded(world, machine, unit, pid, { kind: 'signal', signal: 'TERM' });
    settle(world, machine);
  },
  'unit.process.exit': (world, { machine: name, unit, pid, status, signal }) => {
    const machine = machineOf(world, name);
    if (machine.processes[pid]?.unit !== unit) return;
    processEnded(world, machine, unit, pid, signal ? { kind: 'signal', signal } : { kind: 'exited', status });
    settle(world, machine);
  },
  'unit.restart': (world, { machine: name, unit }) => {
    const machine = machineOf(world, name);
    const state = entryOf(machine.units, unit);
    if (state?.sub !== 'auto-restart') return;
    state.restarts++;
    unitLog(world, machine, unit, `${unit}: Scheduled restart job, restart counter is at ${state.restarts}.`);
    setActive(world, machine, unit, 'inactive', 'dead');
    unitLog(world, machine, unit, stoppedMessage(machine, unit));
    enqueue(world, machine, unit, 'start');
    settle(world, machine);
  },
  'unit.timeout': (world, { machine: name, unit }) => {
    const machine = machineOf(world, name);
    handleTimeout(world, machine, unit);
    settle(world, machine);
  },
  'unit.down': (world, payload) => {
    unitDown(world, machineOf(world, payload.machine), payload);
  },
  'unit.elapse': (world, { machine: name, unit }) => {
    const machine = machineOf(world, name);
    const trigger = elapse(world, machine, unit);
    if (trigger === undefined) return;
    const request = enqueue(world, machine, trigger, 'start');
    if (request.kind === 'error') unitLog(world, machine, unit, `${unit}: Failed to queue unit startup job`, 4);
    settle(world, machine);
  },
  'systemd.dispatch': (world, { machine: name }) => settle(world, machineOf(world, name)),
};
