/** What the other daemons log, on its own node and on the peers, when a subdaemon exits and is respawned. */

import type { PacemakerDaemon } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { logLogfilePath, logMessage } from '../journal';
import { isDc, type PacemakerMachine, partition } from '../peers';

/** Each of these daemons keeps a list of its peers. */
const GROUP_MEMBERS: readonly PacemakerDaemon[] = ['based', 'fenced', 'attrd'];

/** The other daemons log their start as they begin their work. */
const TITLES: Partial<Record<PacemakerDaemon, string>> = {
  execd: 'local executor',
  fenced: 'fencer',
  schedulerd: 'scheduler',
};

const peersOf = (world: World, machine: PacemakerMachine) =>
  partition(world, machine.name).filter(({ name }) => name !== machine.name);

function logControllerFailure(world: World, machine: PacemakerMachine, reason: string, source: string): void {
  const { state } = machine.pacemaker.controller;
  logMessage(world, machine, 'controld', 'crit', reason);
  logMessage(world, machine, 'controld', 'error', `Input I_ERROR received in state ${state} from ${source}`);
  logMessage(world, machine, 'controld', 'warning', 'Fast-tracking shutdown in response to errors');
  logMessage(world, machine, 'controld', 'error', 'Could not recover from internal error');
}

/** The killed daemon's clients notice that it is gone. */
export function logLostConnection(world: World, machine: PacemakerMachine, killed: PacemakerDaemon): void {
  if (killed === 'based') {
    const reason = 'Lost connection to the CIB manager, shutting down';
    logControllerFailure(world, machine, reason, 'crmd_cib_connection_destroy');
  } else if (killed === 'execd') {
    logControllerFailure(world, machine, 'Connection to executor failed', 'lrm_connection_destroy');
  } else if (killed === 'fenced') {
    const warning = 'Connection to fencer lost (any pending operations for fence devices will be considered failed)';
    logMessage(world, machine, 'execd', 'warning', warning);
    logMessage(world, machine, 'controld', 'crit', 'Fencing daemon connection failed');
  }
}

/** The peers' daemons notice that their counterparts have left. */
export function logDepartures(world: World, machine: PacemakerMachine, ended: readonly PacemakerDaemon[]): void {
  const { nodeName, nodeId } = machine.pacemaker;
  const purged = `Purged 1 peer with id=${nodeId} and/or uname=${nodeName} from the membership cache`;

  for (const peer of peersOf(world, machine)) {
    for (const daemon of GROUP_MEMBERS.filter((each) => ended.includes(each))) {
      logMessage(world, peer, daemon, 'notice', `Node ${nodeName} state is now lost`);
      logMessage(world, peer, daemon, 'notice', purged);
    }

    if (ended.includes('controld') && isDc(peer))
      logMessage(world, peer, 'controld', 'warning', `Stonith/shutdown of node ${nodeName} was not expected`);
  }
}

export function logRestarts(world: World, machine: PacemakerMachine, daemons: readonly PacemakerDaemon[]): void {
  for (const daemon of daemons) {
    const title = TITLES[daemon];
    // A new CIB manager begins a whole start, which has these lines too.
    if (title && !daemons.includes('based')) {
      logLogfilePath(world, machine, daemon);
      logMessage(world, machine, daemon, 'notice', `Starting Pacemaker ${title}`);
      logMessage(world, machine, daemon, 'notice', `Pacemaker ${title} successfully started and accepting connections`);
    }

    for (const peer of GROUP_MEMBERS.includes(daemon) ? peersOf(world, machine) : [])
      logMessage(world, peer, daemon, 'notice', `Node ${machine.pacemaker.nodeName} state is now member`);
  }
}
