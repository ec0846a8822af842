/** Handles fatal errors, after which Pacemaker cannot safely continue on a node. */

import { isAlive } from '../../corosync/nodes';
import { shutDown } from '../../corosync/services';
import { crash, reset } from '../../machine/power';
import { settingsOf } from '../../machine/systemd/sysconfig';
import { serviceExited } from '../../machine/units';
import { syncAll } from '../../storage/cache';
import type { World } from '../../world/world';
import { reliesOnWatchdog } from '../fencer/registry';
import { logMessage } from '../journal';
import { controllers, isDc, type PacemakerMachine } from '../peers';
import { parseInterval } from '../scheduler/values/interval';
import { departGroup } from './departure';
import { liveOption } from './options';

/** The exit status that tells pacemakerd and systemd not to restart a daemon. */
const FATAL = 100;

/** Resets or crashes the machine immediately, as PCMK_panic_action specifies. */
export function panic(world: World, machine: PacemakerMachine): void {
  const action = settingsOf(machine, 'pacemaker').PCMK_panic_action;
  if (action === 'sync-reboot' || action === 'sync-crash') syncAll(world, machine);
  if (action === 'crash' || action === 'sync-crash') crash(world, machine.name);
  else reset(world, machine.name);
}

/**
 * Exits the controller with a fatal error. The node leaves the cluster without stopping its resources and does not
 * rejoin.
 */
export function stayDown(world: World, machine: PacemakerMachine): void {
  const wasDc = isDc(machine);
  machine.pacemaker.controller.state = 'S_STOPPING';
  departGroup(world, machine, wasDc, {});
  const controld = `pacemaker-controld[${machine.pacemaker.daemons.controld}]`;
  const fatal = `Shutting cluster down because ${controld} had fatal failure`;
  logMessage(world, machine, 'pacemakerd', 'warning', fatal);
  logMessage(world, machine, 'pacemakerd', 'notice', 'Shutting down Pacemaker');
  logMessage(world, machine, 'pacemakerd', 'notice', 'Shutdown complete');
  logMessage(world, machine, 'pacemakerd', 'notice', 'Shutting down and staying down after fatal error');
  serviceExited(world, machine.name, 'pacemaker.service', { kind: 'exited', status: FATAL });
  // pacemakerd stops corosync too, so that peers see the node as lost. With sbd this is skipped, because stopping the
  // unit would also stop sbd, which must keep running and reset the node.
  if (!machine.sbd && isAlive(machine)) shutDown(world, machine);
}

/** Explains why this node cannot guarantee to self-fence within stonith-watchdog-timeout; null if it can. */
function watchdogProblem(machine: PacemakerMachine): string | null {
  const text = liveOption(machine, 'stonith-watchdog-timeout');
  const timeout = parseInterval(text);
  if (timeout === 0) return null;
  const { sbd } = machine;
  if (!sbd) return `configured (${text}) but SBD not active`;
  return timeout < sbd.watchdogMs ? `(${text}) too short (must be >${sbd.watchdogMs}ms)` : null;
}

/** Shuts down each controller in the partition whose sbd cannot honor stonith-watchdog-timeout. */
export function checkWatchdogTimeout(world: World, machineName: string): void {
  for (const machine of controllers(world, machineName)) {
    const problem = watchdogProblem(machine);
    if (problem === null || !reliesOnWatchdog(world, machine, machine.pacemaker.nodeName)) continue;
    logMessage(world, machine, 'controld', 'emerg', `Shutting down: stonith-watchdog-timeout ${problem}`);
    stayDown(world, machine);
  }
}
