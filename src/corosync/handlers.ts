import type { EventHandlers } from '../kernel/events';
import { entryOf } from '../kernel/records';
import type { World } from '../world/world';
import { continueCommit } from './commit';
import { continueStart, recheckConnectivity } from './daemon';
import { deviceTimedOut } from './device';
import { trackSuspendedDaemons } from './freeze';
import { consensusTimedOut, repeatJoin, scheduleDiscovery, sendMergeDetect, tokenLost } from './gather';
import { changeDueLinks, discoverMtu } from './links';
import { type CorosyncMachine, isAlive } from './nodes';
import { lastManWindowOver } from './quorum';
import { logRejections } from './rejected-packets';
import { finishSynchronization } from './ring';
import { resendToken, rotateToken, watchWeakRings } from './rotation';
import { exitAfterShutdown, receive, shutDown } from './services';
import { isTokenMissing, logTokenWarning, watchTokens } from './token';

/** Calls `act` only if corosync is running and responsive on the named machine. */
function withLiveDaemon(world: World, name: string, act: (machine: CorosyncMachine) => void): void {
  const machine = entryOf(world.machines, name);
  if (isAlive(machine)) act(machine);
}

/** The event handlers of the corosync layer. */
export const corosyncHandlers: EventHandlers = {
  'connectivity.changed': (world) => {
    trackSuspendedDaemons(world);
    recheckConnectivity(world);
    watchWeakRings(world);
  },
  'corosync.start': (world, { machine, pid, stage }) => {
    const starting = entryOf(world.machines, machine);
    if (starting?.corosync?.pid === pid) continueStart(world, starting as CorosyncMachine, stage);
  },
  'corosync.exit': (world, { machine }) => {
    const leaving = entryOf(world.machines, machine);
    if (leaving?.corosync?.phase === 'leaving') exitAfterShutdown(world, leaving);
  },
  'corosync.links': (world, { machine }) =>
    withLiveDaemon(world, machine, (live) => {
      const { down, up } = changeDueLinks(world, live);
      if (down + up === 0) return;
      // A link that came up matters to the token timers only if some ring is missing its token.
      if (down > 0 || isTokenMissing(world)) watchTokens(world);
      watchWeakRings(world);
      scheduleDiscovery(world, live, 'idle');
    }),
  'corosync.pmtud': (world, { machine }) => withLiveDaemon(world, machine, (live) => discoverMtu(world, live)),
  'corosync.rejected': (world, { machine, round }) =>
    withLiveDaemon(world, machine, (live) => logRejections(world, live, round)),
  'corosync.message': (world, { machine, from, message }) =>
    withLiveDaemon(world, machine, (live) => receive(world, live, from, message)),
  'corosync.broadcast': (world, { machines, from, message }, { cause }) => {
    for (const machine of machines) {
      world.cause = cause;
      withLiveDaemon(world, machine, (live) => receive(world, live, from, message));
    }
  },
  'corosync.consensus': (world, { machine }) =>
    withLiveDaemon(world, machine, (live) => consensusTimedOut(world, live)),
  'corosync.repeat-join': (world, { machine }) => withLiveDaemon(world, machine, (live) => repeatJoin(world, live)),
  'corosync.merge-detect': (world, { machine, to }) =>
    withLiveDaemon(world, machine, (live) => withLiveDaemon(world, to, (other) => sendMergeDetect(world, live, other))),
  'corosync.token': (world, { machine, stage }) =>
    withLiveDaemon(world, machine, (live) =>
      stage === 'lost' ? tokenLost(world, live) : logTokenWarning(world, live),
    ),
  'corosync.watch': (world) => {
    watchTokens(world);
    watchWeakRings(world);
  },
  'corosync.rotation': (world, { machine, lost }) =>
    withLiveDaemon(world, machine, (live) => (lost ? resendToken(world, live, lost) : rotateToken(world, live))),
  'corosync.commit': (world, { machine, form, rotations }) =>
    withLiveDaemon(world, machine, (live) => continueCommit(world, live, form, rotations)),
  'corosync.synchronized': (world, { machine }) =>
    withLiveDaemon(world, machine, (live) => finishSynchronization(world, live)),
  'corosync.outdated': (world, { machine }) => withLiveDaemon(world, machine, (live) => shutDown(world, live, false)),
  'corosync.last-man': (world, { machine }) => withLiveDaemon(world, machine, (live) => lastManWindowOver(world, live)),
  'corosync.device-silent': (world, { machine }) =>
    withLiveDaemon(world, machine, (live) => deviceTimedOut(world, live)),
  // Membership and quorum announcements are handled by corosync's clients in higher layers.
  'corosync.announce': () => {},
};
