/** pacemakerd's handling of a subdaemon's exit and of the loss of corosync. */

import { localMembership } from '../../corosync/membership';
import { cancelEvents, schedule } from '../../kernel/events';
import { findUser } from '../../machine/accounts';
import { addProcess } from '../../machine/systemd/processes';
import { settingsOf } from '../../machine/systemd/sysconfig';
import type { Machine } from '../../world/machine';
import type { PacemakerDaemon } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { restartAttributeManager } from '../attributes/restart';
import { closeCib } from '../cib/write';
import { removeAgentProcess } from '../executor/agent-process';
import { operationReady } from '../executor/executor';
import { failDeviceMonitors } from '../executor/failure';
import { endFencer } from '../fencer/handlers';
import { logLogfilePath, logMessage } from '../journal';
import { hasPacemaker, isDc, type PacemakerMachine } from '../peers';
import { releaseOf } from '../release/profile';
import { isTrue } from '../scheduler/values/interval';
import { departGroup } from './departure';
import { logDepartures, logLostConnection, logRestarts } from './exit-messages';
import { panic } from './fatal';
import { failOrphanedFencing } from './fencing-request';
import { daemonCommands, eventOf, resumeStartup } from './startup';
import { newController } from './state';

declare module '../../kernel/events' {
  interface EventMap {
    /** pacemakerd tries to reach corosync again. */
    'pacemaker.reconnect': { machine: string };
  }
}

const UNIT = 'pacemaker.service';
const RETRY_MS = 1000;

/** For each daemon, the daemons that exit when they lose their connection to it. */
const DEPENDENT_DAEMONS: Readonly<Record<PacemakerDaemon, readonly PacemakerDaemon[]>> = {
  based: ['attrd', 'controld', 'fenced'],
  execd: ['controld'],
  controld: [],
  attrd: [],
  fenced: [],
  schedulerd: [],
};
/** The logged exit statuses of daemons that lost a connection. None is logged for the fencer. */
const EXITS: Partial<Record<PacemakerDaemon, string>> = {
  attrd: '102 (Not connected)',
  controld: '1 (Error occurred)',
};
/** Daemons that end when corosync does. */
const COROSYNC_CLIENTS: readonly PacemakerDaemon[] = ['controld', 'based', 'fenced', 'attrd'];

/** Handles a killed agent or subdaemon. The daemons that depend on it exit too, and pacemakerd respawns them all. */
export function daemonKilled(world: World, machine: Machine, pid: number): void {
  if (!hasPacemaker(machine)) return;
  const { daemons, executor } = machine.pacemaker;
  const interrupted = executor.running.find(({ agentPid }) => agentPid === pid);
  if (interrupted) operationReady(world, machine.name, interrupted.callId);
  const found = Object.entries(daemons).find(([, number]) => number === pid);
  if (!found || machine.pacemaker.phase === 'stopping') return;
  const killed = found[0] as PacemakerDaemon;
  const ended = [killed, ...DEPENDENT_DAEMONS[killed]];
  // Only the DC is connected to its scheduler.
  if (killed === 'schedulerd' && isDc(machine)) {
    logMessage(world, machine, 'controld', 'crit', 'Connection to the scheduler failed');
    ended.push('controld');
  }
  logLostConnection(world, machine, killed);
  const watched = machine.pacemaker.pid !== 0;
  for (const daemon of watched ? ended : []) {
    const who = `pacemaker-${daemon}[${daemons[daemon]}]`;
    const status = EXITS[daemon];
    if (daemon === killed)
      logMessage(world, machine, 'pacemakerd', 'warning', `${who} terminated with signal 9 (Killed)`);
    else if (status) logMessage(world, machine, 'pacemakerd', 'error', `${who} exited with status ${status}`);
    if (isTrue(settingsOf(machine, 'pacemaker').PCMK_fail_fast)) {
      logMessage(world, machine, 'pacemakerd', 'error', `Rebooting system because of pacemaker-${daemon}`);
      panic(world, machine);
      return;
    }
    logMessage(
      world,
      machine,
      'pacemakerd',
      'notice',
      `Respawning pacemaker-${daemon} subdaemon after unexpected exit`,
    );
  }
  logDepartures(world, machine, ended);
  if (ended.includes('controld')) {
    const wasDc = isDc(machine);
    machine.pacemaker.controller.state = 'S_STOPPING';
    departGroup(world, machine, wasDc, {}, !ended.includes('attrd'));
  }
  endDaemons(world, machine, ended);
  if (killed === 'fenced') {
    failOrphanedFencing(world, machine);
    failDeviceMonitors(world, machine);
  }
  if (watched) respawn(world, machine, ended);
}

/**
 * Handles a killed pacemakerd. The unit's `KillMode=process` leaves the subdaemons running, so the cluster does not
 * notice. Returns whether any subdaemon survives.
 */
export function outlivePacemakerd(machine: Machine): boolean {
  if (!hasPacemaker(machine) || machine.pacemaker.phase === 'stopping') return false;
  const { pacemaker } = machine;
  const left = Object.values(pacemaker.daemons).flatMap((pid) => machine.processes[pid] ?? []);
  for (const process of left) process.ppid = 1;
  pacemaker.pid = 0;
  return left.length > 0;
}

/** A new pacemakerd takes over the daemons that outlived the one before it, and starts those that are missing. */
export function trackDaemons(world: World, machine: PacemakerMachine, pid: number): void {
  const { pacemaker } = machine;
  pacemaker.pid = pid;
  logLogfilePath(world, machine, 'pacemakerd');
  logMessage(world, machine, 'pacemakerd', 'notice', `Starting Pacemaker ${releaseOf(world).version}`);
  const daemons = Object.entries(pacemaker.daemons) as [PacemakerDaemon, number][];
  for (const [daemon, number] of daemons.filter((entry) => entry[1] !== 0)) {
    const text = `Tracking existing pacemaker-${daemon} process (pid=${number})`;
    logMessage(world, machine, 'pacemakerd', 'notice', text);
  }
  const missing = daemons.filter((entry) => entry[1] === 0).map((entry) => entry[0]);
  respawn(world, machine, missing);
  logMessage(world, machine, 'pacemakerd', 'notice', 'Pacemaker daemon successfully started and accepting connections');
}

/** Handles the loss of corosync: the daemons connected to it exit, and pacemakerd tries to reconnect. */
export function onCorosyncLost(world: World, machine: PacemakerMachine): void {
  logMessage(world, machine, 'controld', 'crit', 'Lost connection to cluster layer, shutting down');
  const waiting = 'Lost connection to cluster layer (connection will be reattempted once per second)';
  logMessage(world, machine, 'pacemakerd', 'warning', waiting);
  for (const daemon of ['based', 'fenced', 'attrd'] as const)
    logMessage(world, machine, daemon, 'crit', 'Lost connection to cluster layer, shutting down');
  for (const daemon of COROSYNC_CLIENTS) {
    const text = `Not respawning pacemaker-${daemon} subdaemon until cluster returns`;
    logMessage(world, machine, 'pacemakerd', 'notice', text);
  }
  endDaemons(world, machine, COROSYNC_CLIENTS);
  scheduleReconnect(world, machine);
}

function scheduleReconnect(world: World, machine: PacemakerMachine): void {
  schedule(world, RETRY_MS, 'pacemaker.reconnect', { machine: machine.name }, eventOf(machine, 'reconnect'));
}

export function reconnect(world: World, payload: { machine: string }): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine) || machine.pacemaker.phase === 'stopping') return;
  if (localMembership(world, machine.name) === null) {
    logMessage(world, machine, 'pacemakerd', 'crit', 'Could not connect to Corosync CFG: CS_ERR_LIBRARY');
    scheduleReconnect(world, machine);
    return;
  }
  logMessage(world, machine, 'pacemakerd', 'notice', 'Cluster connection reestablished');
  respawn(world, machine, COROSYNC_CLIENTS);
}

/** Removes the processes and the in-memory state of these daemons. */
function endDaemons(world: World, machine: PacemakerMachine, ended: readonly PacemakerDaemon[]): void {
  const { pacemaker } = machine;
  for (const daemon of ended) {
    delete machine.processes[pacemaker.daemons[daemon]];
    pacemaker.daemons[daemon] = 0;
  }
  if (ended.includes('attrd')) {
    pacemaker.attributes = {};
    delete pacemaker.dampening;
  }
  if (ended.includes('based')) closeCib(machine);
  if (ended.includes('fenced')) endFencer(world, machine);
  if (!ended.includes('controld')) return;
  pacemaker.controller = newController();
  delete pacemaker.connections;
  if (!ended.includes('attrd')) pacemaker.controller.respawned = true;
  for (const operation of pacemaker.executor.running) removeAgentProcess(world, machine, operation);
  // A new controller has no operation history, so the node is probed again. Recurring operations end with the old
  // controller.
  pacemaker.executor = { history: {}, recurring: {}, running: [], nextCall: 2 };
  cancelEvents(world, (event) => event.machine === machine.name && event.type.startsWith('pacemaker.'));
}

function respawn(world: World, machine: PacemakerMachine, daemons: readonly PacemakerDaemon[]): void {
  for (const child of daemonCommands(machine)) {
    const daemon = daemons.find((each) => child.command.endsWith(`/pacemaker-${each}`));
    if (daemon === undefined) continue;
    const uid = findUser(machine, child.user)?.uid ?? 0;
    const { command } = child;
    machine.pacemaker.daemons[daemon] = addProcess(world, machine, {
      command,
      unit: UNIT,
      uid,
      ppid: machine.pacemaker.pid,
    });
  }
  logRestarts(world, machine, daemons);
  if (daemons.includes('controld')) resumeStartup(world, machine);
  else if (daemons.includes('attrd')) restartAttributeManager(world, machine);
}
