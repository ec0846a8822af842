/** Handles the messages of the cfg and votequorum services, and the requests that tools send to the local corosync. */

import { schedule } from '../kernel/events';
import { randomInteger } from '../kernel/random';
import { unitLog } from '../machine/systemd/state';
import { serviceExited } from '../machine/units';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { COROSYNC_UNIT, leaveCluster, STOP_MS } from './daemon';
import { receiveJoin, receiveLeave, receiveMerge } from './gather';
import { corosyncLog } from './journal';
import { announce } from './membership';
import { type Message, multicast } from './messages';
import type { CorosyncMachine } from './nodes';
import { adoptVotes, cancelWaiting, setExpected, setVotes } from './quorum';
import { reload } from './reload';
import { enterRing } from './ring';

/** Dispatches a message from another daemon, or from this daemon to itself. */
export function receive(world: World, machine: CorosyncMachine, from: number, message: Message): void {
  if (machine.corosync.phase === 'leaving') return;
  switch (message.kind) {
    case 'join':
      receiveJoin(world, machine, from, message);
      break;
    case 'form':
      enterRing(world, machine, message);
      break;
    case 'merge':
      receiveMerge(world, machine, from, message.ring);
      break;
    case 'leave':
      receiveLeave(world, machine, from);
      break;
    case 'shutdown':
      corosyncLog(world, machine, 'CFG', `Node ${from} was shut down by sysadmin`);
      announce(world, machine, { kind: 'leaving', nodeId: from });
      break;
    case 'reload':
      reload(world, machine, from);
      break;
    case 'expected-votes':
      setExpected(world, machine, message.votes);
      break;
    case 'node-votes':
      setVotes(world, machine, message.nodeId, message.votes);
      break;
    case 'reloaded-votes':
      adoptVotes(world, machine, from, message);
      break;
    case 'cancel-waiting':
      cancelWaiting(world, machine);
      break;
    case 'kill':
      if (message.nodeId === machine.corosync.nodeId) exitOnKillRequest(world, machine, from);
      break;
  }
}

/** Asks all members to reload corosync.conf (`corosync-cfgtool -R`). */
export function requestReload(world: World, machine: CorosyncMachine): void {
  multicast(world, machine, { kind: 'reload' });
}

/** Asks all members to set their expected votes. */
export function requestExpectedVotes(world: World, machine: CorosyncMachine, votes: number): void {
  multicast(world, machine, { kind: 'expected-votes', votes });
}

/** Asks all members to set a node's number of votes. */
export function requestNodeVotes(world: World, machine: CorosyncMachine, nodeId: number, votes: number): void {
  multicast(world, machine, { kind: 'node-votes', nodeId, votes });
}

/** Cancels wait_for_all in the whole partition (cmap key quorum.cancel_wait_for_all). */
export function requestCancelWaiting(world: World, machine: CorosyncMachine): void {
  multicast(world, machine, { kind: 'cancel-waiting' });
}

declare module '../kernel/events' {
  interface EventMap {
    /** A daemon exits after it was told to stop by `corosync-cfgtool -H`. */
    'corosync.exit': { machine: string };
  }
}

/** Tells a member's corosync to exit at once (`corosync-cfgtool -k`). */
export function requestKill(world: World, machine: CorosyncMachine, nodeId: number): void {
  multicast(world, machine, { kind: 'kill', nodeId });
}

/** Exit status of a daemon after a fatal error. */
const FATAL_STATUS = 255;

function exitOnKillRequest(world: World, machine: CorosyncMachine, killer: number): void {
  corosyncLog(world, machine, 'CFG', `Killed by node ${killer} : Killed by corosync-cfgtool`, 'error');
  serviceExited(world, machine.name, COROSYNC_UNIT, { kind: 'exited', status: FATAL_STATUS });
}

/** Shuts corosync down cleanly without systemd, for `corosync-cfgtool -H` or an outdated configuration. */
export function shutDown(world: World, machine: CorosyncMachine, bySysadmin = true): void {
  if (machine.corosync.phase !== 'running') return;
  leaveCluster(world, machine, bySysadmin);
  const { name } = machine;
  schedule(world, randomInteger(world, STOP_MS[0], STOP_MS[1]), 'corosync.exit', { machine: name }, { machine: name });
}

/**
 * Exits corosync after a shutdown that bypassed systemd. The unit fails, because `ExecStop=` then finds nothing to
 * stop.
 */
export function exitAfterShutdown(world: World, machine: Machine): void {
  const unit = machine.units[COROSYNC_UNIT];
  if (unit?.active === 'active') {
    unitLog(
      world,
      machine,
      COROSYNC_UNIT,
      `${COROSYNC_UNIT}: Control process exited, code=exited, status=1/FAILURE`,
      5,
    );
    unit.result = 'exit-code';
  }
  serviceExited(world, machine.name, COROSYNC_UNIT, { kind: 'exited', status: 0 });
}
