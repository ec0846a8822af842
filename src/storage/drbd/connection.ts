import { cancelEvent, type EventHandlers, isPending, schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { Endpoint } from '../../world/drbd';
import type { World } from '../../world/world';
import { negotiate, SPLIT_BRAIN, TOO_SMALL } from './handshake';
import { compareGenerations } from './metadata';
import { AUTHENTICATION_RETRY, optionRefusal } from './peer-options';
import { advanceSync, flushSendBuffer, startResync } from './resync';
import {
  type Address,
  ALERT,
  addressOf,
  callHandler,
  drbdLog,
  isAttached,
  isFirstVolume,
  logStates,
  logThreadExit,
  partnerOf,
  publish,
  reachablePeer,
  type Side,
  sideAt,
  sidesOn,
  sidesPerPeer,
  timerOf,
  volumesOf,
} from './side';
import { connectionsOf, diskState, isDrbd9, isPeerOutdated, setPeerOutdated, usesFencing } from './states';

declare module '../../kernel/events' {
  interface EventMap {
    /** A DRBD node's connection attempt reaches its peer. */
    'drbd.dialled': Address;
    /** A DRBD node has received nothing from its peer within the ping timeout. */
    'drbd.silence': Address;
  }
}

const HANDSHAKE_MS = 500;

/** Runs DRBD's fence-peer handler, which must stop the peer from using its own replica. */
export function fencePeer(side: Side): void {
  const [leader = side] = volumesOf(side);
  if (isFirstVolume(side)) side.connection.fencing = callHandler(side, 'fence-peer') ? 'running' : 'failed';
  else if (leader.connection.fencing) side.connection.fencing = leader.connection.fencing;
}

const FENCED: Readonly<Record<number, string>> = {
  3: 'peer is inconsistent or worse',
  4: 'peer was fenced',
  5: 'peer is unreachable, assumed to be dead',
  7: 'peer was stonithed',
};
const PEER_IS_PRIMARY = 6;

/**
 * Handles the fence-peer handler's exit status. Status 5 (peer unreachable) counts as success only if the local disk is
 * UpToDate. A secondary that learns of a primary outdates its own disk.
 */
export function peerFenced(side: Side, status: number): void {
  const { resource } = side;
  if (side.connection.fencing !== 'running') return;
  const meaning = status === 5 && diskState(resource) !== 'UpToDate' ? undefined : FENCED[status];
  const told = status === PEER_IS_PRIMARY ? 'peer is active' : meaning;
  drbdLog(
    side,
    'connection',
    told ? `fence-peer helper returned ${status} (${told})` : `fence-peer helper broken, returned ${status}`,
  );
  for (const { resource: volume, connection } of volumesOf(side)) {
    connection.fencing = 'failed';
    if (
      status === PEER_IS_PRIMARY &&
      volume.role === 'Secondary' &&
      volume.disk &&
      diskState(volume) !== 'Inconsistent'
    )
      volume.disk.meta.state = 'Outdated';
    if (!meaning || !volume.disk) continue;
    delete connection.fencing;
    setPeerOutdated(volume, connection, true);
    if (volume.disk.meta.state === 'Consistent') volume.disk.meta.state = 'UpToDate';
  }
  publish(side);
}

/** Closes a DRBD connection and waits for the peer to reconnect. A primary fences the peer if so configured. */
export function closeConnection(side: Side, isLost = false): void {
  const { resource, connection } = side;
  if (connection.peer) {
    delete connection.peer;
    delete connection.sync;
    cancelEvent(side.world, timerOf(side, 'silence').key);
    if (isLost) logStates(side, { conn: 'NetworkFailure' });
    drbdLog(side, 'connection', 'Connection closed');
    if (isLost) logStates(side, { conn: 'Unconnected' });
    if (
      resource.role === 'Primary' &&
      usesFencing(resource) &&
      !connection.isPeerClient &&
      !isPeerOutdated(resource, connection)
    )
      fencePeer(side);
  }
  publish(side);
}

/** Whether a DRBD resource listens on an endpoint. All of its volumes and connections share that socket. */
export const listensAt = (side: Side, { address, port }: Endpoint): boolean =>
  volumesOf(side)
    .flatMap(sidesPerPeer)
    .some(({ connection: { link } }) => link?.local.address === address && link.local.port === port);

/** Puts a DRBD connection into StandAlone: disconnects from the peer and stops listening for it. */
export function standAlone(side: Side): void {
  const {
    machine: { network },
    connection,
  } = side;
  const local = connection.link?.local;
  delete connection.link;
  const at = network.sockets.findIndex(
    ({ process, address, port }) => process === '' && address === local?.address && port === local.port,
  );
  if (at >= 0 && local && !listensAt(side, local)) network.sockets.splice(at, 1);
  closeConnection(side);
  if (local) logThreadExit(side, 'receiver');
}

/** What one end says of a failed handshake. The end with the smaller disk, for one, sees nothing wrong. */
function objectionOf({ resource: own }: Side, { resource: peer }: Side, reason: string): string | undefined {
  const objection = optionRefusal(own.options, peer.options);
  if (objection || optionRefusal(peer.options, own.options)) return objection;
  return reason === TOO_SMALL && (own.disk?.room ?? 0) < (peer.disk?.room ?? 0) ? undefined : reason;
}

/** An end that objects to its peer stands alone. The other goes on waiting. */
function failHandshake(side: Side, objection: string | undefined): void {
  if (objection) drbdLog(side, 'device', objection, ALERT);
  if (objection === SPLIT_BRAIN) callHandler(side, 'split-brain');

  const givesUp = objection !== undefined && objection !== AUTHENTICATION_RETRY;
  for (const volume of volumesOf(side)) (givesUp ? standAlone : closeConnection)(volume);
}

/** Performs the DRBD handshake and starts a resync if needed. */
export function handshake(a: Side, b: Side): void {
  const terms = negotiate(a, b);
  if (typeof terms === 'string') {
    failHandshake(a, objectionOf(a, b, terms));
    failHandshake(b, objectionOf(b, a, terms));
    return;
  }
  const session = a.world.sequence++;
  const { size, resync } = terms;
  for (const [side, other] of [
    [a, b],
    [b, a],
  ] as const) {
    const { resource, connection } = side;
    connection.peer = { ...addressOf(other), session, role: other.resource.role, disk: diskState(other.resource) };
    delete connection.fencing;
    delete resource.behind;
    Object.assign(resource.counters, { sent: 0, received: 0 });
    if (connection.link) connection.link.discardsData = false;
    if (!isAttached(side) || size === undefined) continue;
    const { meta } = side.resource.disk;
    if (isPeerOutdated(resource, connection) && !resync)
      for (const handler of ['unfence-peer', 'after-resync-target']) callHandler(side, handler);
    setPeerOutdated(resource, connection, false);
    meta.size = size;
    // A disconnected third replica may be newer than both of these.
    const isSure =
      diskState(other.resource) === 'UpToDate' ||
      connectionsOf(resource).every(({ peer, isPeerClient }) => peer || isPeerClient);
    if (!resync && meta.state !== 'Inconsistent' && isSure) meta.state = 'UpToDate';
  }
  if (resync) startResync(resync.source, resync.target, resync.isFull ? size : 0);
  else publish(a);
}

/** Starts a resync from a replica that has just received new data to its other peers. */
export function resyncOtherPeers(side: Side): void {
  for (const face of side.resource.others ? sidesPerPeer(side) : []) {
    const other = partnerOf(face);
    if (!isAttached(face) || !isAttached(other) || face.connection.sync) continue;
    if (compareGenerations(face.resource.disk.meta, other.resource.disk.meta) !== 'same') handshake(face, other);
  }
}

/**
 * Starts or cancels the connect and ping timers of all DRBD connections. Runs when the network changes, instead of
 * polling.
 */
export function updateConnectionTimers(world: World): void {
  const names = Object.values(plain(world.machines)).flatMap(({ name, drbd, power }) =>
    drbd && power !== 'paused' ? name : [],
  );
  for (const side of names.flatMap((name) => sidesOn(world, entryOf(world.machines, name))).flatMap(sidesPerPeer)) {
    flushSendBuffer(side);
    const { options } = side.resource;
    const { peer } = side.connection;
    const timer = timerOf(side, peer ? 'silence' : 'dial');
    if (peer ? partnerOf(side) : !reachablePeer(side)) cancelEvent(world, timer.key);
    else if (!isPending(world, timer.key)) {
      const patience = 1000 * Number(options['ping-int'] ?? 10) + 100 * Number(options['ping-timeout'] ?? 5);
      schedule(world, peer ? patience : HANDSHAKE_MS, peer ? 'drbd.silence' : 'drbd.dialled', addressOf(side), timer);
    }
  }
}

export const handlers: EventHandlers = {
  'connectivity.changed': updateConnectionTimers,
  'drbd.dialled'(world, address) {
    const side = sideAt(world, address);
    const other = side && reachablePeer(side);
    if (!side || !other || side.connection.peer || other.connection.peer) return;
    for (const each of [side, other])
      drbdLog(
        each,
        'connection',
        `Handshake successful: Agreed network protocol version ${isDrbd9(each.machine) ? 121 : 101}`,
      );
    handshake(side, other);
  },
  'drbd.silence'(world, address) {
    const side = sideAt(world, address);
    if (!side?.connection.peer || partnerOf(side)) return;
    drbdLog(side, 'connection', 'PingAck did not arrive in time.', 3);
    closeConnection(side, true);
    updateConnectionTimers(world);
  },
  'drbd.progress'(world, payload) {
    const side = sideAt(world, payload);
    if (!side) return;
    advanceSync(side, payload.seconds);
    const target = side.connection.sync ? undefined : partnerOf(side);
    if (target) resyncOtherPeers(target);
  },
};
