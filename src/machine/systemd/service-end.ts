import { schedule } from '../../kernel/events';
import { record } from '../../kernel/history';
import { closeSockets } from '../../network/sockets';
import type { Machine } from '../../world/machine';
import type { ServiceEnd } from '../../world/unit';
import type { World } from '../../world/world';
import { removeRuntimeDirectories } from './directories';
import { wantsRestart } from './ends';
import { forgetUnit } from './forget';
import { finishUnitJob } from './jobs';
import { ensureState, serviceType, setActive, statusName, unitDefinition, unitLog } from './state';
import { disarmTimeout } from './timeouts';

export const DEFAULT_RESTART_DELAY = 100;

/**
 * Finalizes a service that has stopped for any reason: logs the result, completes its job and schedules a restart if
 * configured.
 */
export function finishService(world: World, machine: Machine, unit: string): void {
  const state = ensureState(world, machine, unit);
  const definition = unitDefinition(machine, unit);
  const { asked = false, main } = state.end ?? {};
  const { result } = state;
  const name = statusName(machine, unit);
  const skipped = result === 'exec-condition';
  const success = skipped || result === 'success';
  const restart = !asked && wantsRestart(definition, state, main);
  disarmTimeout(world, machine, unit);
  closeSockets(machine, unit);
  Object.assign(state, { mainPid: 0, controlPid: 0, phase: null, startedAt: null });
  delete state.end;
  if (!restart) delete state.monitor;
  removeRuntimeDirectories(world, machine, unit, definition, restart);
  if (skipped) unitLog(world, machine, unit, `${unit}: Skipped due to 'exec-condition'.`);
  else if (success) unitLog(world, machine, unit, `${unit}: Deactivated successfully.`);
  else unitLog(world, machine, unit, `${unit}: Failed with result '${result}'.`, 4);
  setActive(world, machine, unit, success ? 'inactive' : 'failed', success ? 'dead' : 'failed');
  record(world, success ? 'unit.stopped' : 'unit.failed', machine.name, { unit, result });
  const job = machine.jobs.find((candidate) => candidate.unit === unit && candidate.state === 'running');
  if (job?.type === 'start') {
    const verb = serviceType(definition) === 'oneshot' ? 'Finished' : 'Started';
    if (skipped) unitLog(world, machine, unit, `Condition check resulted in ${name} being skipped.`);
    else if (success) unitLog(world, machine, unit, `${verb} ${name}.`);
    else unitLog(world, machine, unit, `Failed to start ${name}.`, 3);
    finishUnitJob(world, machine, unit, skipped ? 'skipped' : success ? 'done' : 'failed', 'start');
  } else if (job?.type === 'restart') {
    unitLog(world, machine, unit, `Stopped ${name}.`);
    job.type = 'start';
    job.state = 'waiting';
  } else if (asked) {
    unitLog(world, machine, unit, `Stopped ${name}.`);
    finishUnitJob(world, machine, unit, 'done', 'stop');
  }
  if (restart && job?.type !== 'stop') scheduleRestart(world, machine, unit);
  else {
    scheduleUnitDown(world, machine, unit, main, success);
    runPowerAction(world, machine, definition.last('Unit', success ? 'SuccessAction' : 'FailureAction'));
  }
}

/** Performs the reboot, poweroff or halt that a setting such as `FailureAction=` requests. */
export function runPowerAction(world: World, machine: Machine, action = 'none'): void {
  const kind = /^(reboot|poweroff|halt)/.exec(action)?.[1] as 'reboot' | 'poweroff' | 'halt' | undefined;
  if (kind) schedule(world, 0, 'machine.shutdown.due', { machine: machine.name, kind }, { machine: machine.name });
}

function scheduleRestart(world: World, machine: Machine, unit: string): void {
  const delay = unitDefinition(machine, unit).span('Service', 'RestartSec', DEFAULT_RESTART_DELAY);
  setActive(world, machine, unit, 'activating', 'auto-restart');
  if (delay === null) return;
  schedule(
    world,
    delay,
    'unit.restart',
    { machine: machine.name, unit },
    { machine: machine.name, key: restartKey(machine, unit) },
  );
}

/** Unloads a stopped service if it is unreferenced, and schedules the `unit.down` event for its dependents. */
export function scheduleUnitDown(
  world: World,
  machine: Machine,
  unit: string,
  main: ServiceEnd | undefined,
  success: boolean,
  wasFailed = false,
): void {
  forgetUnit(world, machine, unit);
  schedule(
    world,
    0,
    'unit.down',
    { machine: machine.name, unit, success, ...(main ? { main } : {}), ...(wasFailed && { wasFailed }) },
    { machine: machine.name },
  );
}

export function restartKey(machine: Machine, unit: string): string {
  return `unit.restart:${machine.name}:${unit}`;
}
