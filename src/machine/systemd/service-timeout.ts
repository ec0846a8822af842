import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { ServiceEnd } from '../../world/unit';
import type { World } from '../../world/world';
import { commandName } from '../command-name';
import { removeUnitProcesses, unitProcesses } from './processes';
import { enterStage, enterStop, enterStopPost, finishReload, terminate } from './service';
import { finishService } from './service-end';
import { mainEnded } from './service-processes';
import { unitDefinition, unitLog } from './state';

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
