import { cancelEvent, type EventHandlers, isPending, schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import type { World } from '../../world/world';
import { negotiate, SPLIT_BRAIN } from './handshake';
import { progress, startResync } from './resync';
import {
  type Address,
  ALERT,
  addressOf,
  callHandler,
  dial,
  endThread,
  isAttached,
  partnerOf,
  publish,
  type Side,
  say,
  sideAt,
  sidesOn,
  timerOf,
} from './side';
import { diskState, isDrbd9, usesFencing } from './states';

declare module '../../kernel/events' {
  interface EventMap {
    /** A side's call to its peer gets through. */
    'drbd.dialled': Address;
    /** A side has heard nothing of its peer for too long. */
    'drbd.silence': Address;
  }
}

const HANDSHAKE_MS = 500;

/** Has the fence-peer handler make sure that the peer won't go on with its own copy. */
export function fencePeer(side: Side): void {
  side.resource.fencing = callHandler(side, 'fence-peer') ? 'running' : 'failed';
}

const FENCED: Readonly<Record<number, string>> = {
  3: 'peer is inconsistent or worse',
  4: 'peer was fenced',
  5: 'peer is unreachable, assumed to be dead',
  7: 'peer was stonithed',
};

/** The handler has ended. That it couldn't reach the peer is enough only for a copy that knows itself up to date. */
export function peerFenced(side: Side, status: number): void {
  const { resource } = side;
  if (resource.fencing !== 'running') return;
  const meaning = status === 5 && diskState(resource) !== 'UpToDate' ? undefined : FENCED[status];
  say(
    side,
    'connection',
    meaning ? `fence-peer helper returned ${status} (${meaning})` : `fence-peer helper broken, returned ${status}`,
  );
  resource.fencing = 'failed';
  if (meaning && resource.disk) {
    delete resource.fencing;
    resource.disk.meta.peerOutdated = true;
    if (resource.disk.meta.state === 'Consistent') resource.disk.meta.state = 'UpToDate';
  }
  publish(side);
}

/** Goes on without the peer, and waits for it. */
export function losePeer(side: Side): void {
  const { resource } = side;
  if (resource.peer) {
    delete resource.peer;
    delete resource.sync;
    cancelEvent(side.world, timerOf(side, 'silence').key);
    say(side, 'connection', 'Connection closed');
    if (resource.role === 'Primary' && usesFencing(resource) && !resource.disk?.meta.peerOutdated) fencePeer(side);
  }
  publish(side);
}

/** Goes on without the peer, and doesn't listen for it any more. */
export function standAlone(side: Side): void {
  const {
    machine: { network },
    resource,
  } = side;
  const local = resource.link?.local;
  const at = network.sockets.findIndex(
    ({ process, address, port }) => process === '' && address === local?.address && port === local.port,
  );
  if (at >= 0) network.sockets.splice(at, 1);
  delete resource.link;
  losePeer(side);
  if (local) endThread(side, 'receiver');
}

/** Brings two sides together, and their copies into line; or leaves both alone. */
export function meet(a: Side, b: Side): void {
  const terms = negotiate(a, b);
  if (typeof terms === 'string') {
    for (const side of [a, b]) {
      say(side, 'device', terms, ALERT);
      if (terms === SPLIT_BRAIN) callHandler(side, 'split-brain');
      standAlone(side);
    }
    return;
  }
  const session = a.world.sequence++;
  const { size, resync } = terms;
  for (const [side, other] of [
    [a, b],
    [b, a],
  ] as const) {
    const { resource } = side;
    resource.peer = { ...addressOf(other), session, role: other.resource.role, disk: diskState(other.resource) };
    delete resource.fencing;
    Object.assign(resource.counters, { sent: 0, received: 0 });
    if (resource.link) resource.link.discardsData = false;
    if (!isAttached(side) || size === undefined) continue;
    const { meta } = side.resource.disk;
    if (meta.peerOutdated && !resync)
      for (const handler of ['unfence-peer', 'after-resync-target']) callHandler(side, handler);
    delete meta.peerOutdated;
    meta.size = size;
    if (!resync && meta.state !== 'Inconsistent') meta.state = 'UpToDate';
  }
  if (resync) startResync(resync.source, resync.target, resync.isFull ? size : 0);
  else publish(a);
}

/** Nobody polls: whenever the network changes, each side looks whether a timer has to run. */
function review(world: World): void {
  const names = Object.values(plain(world.machines)).flatMap(({ name, drbd, power }) =>
    drbd && power !== 'paused' ? name : [],
  );
  for (const side of names.flatMap((name) => sidesOn(world, world.machines[name]))) {
    const { peer, options } = side.resource;
    const timer = timerOf(side, peer ? 'silence' : 'dial');
    if (peer ? partnerOf(side) : !dial(side)) cancelEvent(world, timer.key);
    else if (!isPending(world, timer.key)) {
      const patience = 1000 * Number(options['ping-int'] ?? 10) + 100 * Number(options['ping-timeout'] ?? 5);
      schedule(world, peer ? patience : HANDSHAKE_MS, peer ? 'drbd.silence' : 'drbd.dialled', addressOf(side), timer);
    }
  }
}

export const handlers: EventHandlers = {
  'connectivity.changed': review,
  'drbd.dialled'(world, address) {
    const side = sideAt(world, address);
    const other = side && dial(side);
    if (!side || !other || side.resource.peer || other.resource.peer) return;
    for (const each of [side, other])
      say(
        each,
        'connection',
        `Handshake successful: Agreed network protocol version ${isDrbd9(each.machine) ? 121 : 101}`,
      );
    meet(side, other);
  },
  'drbd.silence'(world, address) {
    const side = sideAt(world, address);
    if (!side?.resource.peer || partnerOf(side)) return;
    say(side, 'connection', 'PingAck did not arrive in time.', 3);
    losePeer(side);
    review(world);
  },
  'drbd.progress'(world, payload) {
    const side = sideAt(world, payload);
    if (side) progress(side, payload.seconds);
  },
};
