/** How a node ends when Pacemaker can't safely go on there. */

import { crash, reset } from '../../machine/power';
import { settingsOf } from '../../machine/systemd/sysconfig';
import { serviceExited, stopUnit } from '../../machine/units';
import { syncAll } from '../../storage/cache';
import type { World } from '../../world/world';
import { say } from '../journal';
import { controllers, isDc, type PacemakerMachine } from '../peers';
import { parseInterval } from '../scheduler/values/interval';
import { liveOption } from './options';
import { departGroup } from './shutdown';

/** Exit status of a daemon that isn't to be started again. */
const FATAL = 100;

/** Takes the machine down at once, in the way that PCMK_panic_action says. */
export function panic(world: World, machine: PacemakerMachine): void {
  const action = settingsOf(machine, 'pacemaker').PCMK_panic_action;
  if (action === 'sync-reboot' || action === 'sync-crash') syncAll(world, machine);
  if (action === 'crash' || action === 'sync-crash') crash(world, machine.name);
  else reset(world, machine.name);
}

/** The controller exits for good. The node leaves the cluster without stopping its resources, and stays away. */
export function stayDown(world: World, machine: PacemakerMachine): void {
  const wasDc = isDc(machine);
  machine.pacemaker.controller.state = 'S_STOPPING';
  departGroup(world, machine, wasDc, {});
  const controld = `pacemaker-controld[${machine.pacemaker.daemons.controld}]`;
  const fatal = `Shutting cluster down because ${controld} had fatal failure`;
  say(world, machine, 'pacemakerd', 'warning', fatal);
  say(world, machine, 'pacemakerd', 'notice', 'Shutting down Pacemaker');
  say(world, machine, 'pacemakerd', 'notice', 'Shutdown complete');
  say(world, machine, 'pacemakerd', 'notice', 'Shutting down and staying down after fatal error');
  serviceExited(world, machine.name, 'pacemaker.service', { kind: 'exited', status: FATAL });
  // So that the others see it as gone, pacemakerd takes corosync with it. Stopping the unit would stop sbd as well,
  // which in reality stays, misses Pacemaker and resets the node.
  if (!machine.sbd) stopUnit(world, machine.name, 'corosync.service');
}

/** Why the others couldn't count on a node to have reset itself within stonith-watchdog-timeout. */
function watchdogProblem(machine: PacemakerMachine): string | null {
  const text = liveOption(machine, 'stonith-watchdog-timeout');
  const timeout = parseInterval(text);
  if (timeout === 0) return null;
  const { sbd } = machine;
  if (!sbd) return `configured (${text}) but SBD not active`;
  return timeout < sbd.watchdogMs ? `(${text}) too short (must be >${sbd.watchdogMs}ms)` : null;
}

/** The controllers of a partition refuse to run with a stonith-watchdog-timeout that their sbd doesn't keep. */
export function checkWatchdogTimeout(world: World, machineName: string): void {
  for (const machine of controllers(world, machineName)) {
    const problem = watchdogProblem(machine);
    if (problem === null) continue;
    say(world, machine, 'controld', 'emerg', `Shutting down: stonith-watchdog-timeout ${problem}`);
    stayDown(world, machine);
  }
}
