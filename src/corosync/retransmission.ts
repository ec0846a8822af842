/** Messages that a member of a lossy ring missed. It asks for them in the token, and the next members log that list. */
import { peek } from '../kernel/plain';
import { isLost } from '../network/weak-links';
import type { MissedMessage, RingTraffic } from '../world/corosync';
import type { World } from '../world/world';
import { hopBetween } from './hops';
import { corosyncLog } from './journal';
import { type Daemon, draftOf } from './nodes';

/** A message that a member has missed for this many rotations is asked for, unless `miss_count_const` is set. */
const MISS_COUNT = 5;
/** A token has room for this many requests. */
const LIST_LENGTH = 30;
/** Totem's flow control stops new messages while this many are outstanding. */
const WINDOW = 50;

/** Multicasts a new message, and notes who misses it. */
export function sendMessage(world: World, ring: readonly Daemon[], traffic: RingTraffic, from: Daemon): void {
  if (traffic.missed.length >= WINDOW) return;

  const sequence = ++traffic.sequence;
  const missedBy = receiversMissing(world, from, ring);
  if (missedBy.length > 0) traffic.missed.push({ sequence, missedBy, rotations: 0 });
}

function receiversMissing(world: World, from: Daemon, receivers: readonly Daemon[]): number[] {
  return receivers
    .filter((to) => to.name !== from.name && isLost(world, hopBetween(from, to).loss))
    .map(({ corosync }) => corosync.nodeId);
}

function missCountOf({ corosync }: Daemon): number {
  const given = peek(corosync, 'settings').entries.findLast(({ key }) => key === 'totem.miss_count_const');
  return Number(given?.value) || MISS_COUNT;
}

/** Takes the token's requests round the ring once. */
export function retransmit(world: World, ring: readonly Daemon[], traffic: RingTraffic): void {
  if (traffic.missed.length === 0) return;

  const missCount = missCountOf(ring[0] as Daemon);
  for (const message of traffic.missed) message.rotations++;
  const requested = traffic.missed.filter(({ rotations }) => rotations >= missCount).slice(0, LIST_LENGTH);

  for (const [position, member] of ring.entries()) {
    const previous = ring.at(position - 1) as Daemon;
    const listed = requested.filter(({ missedBy }) => missedBy.includes(previous.corosync.nodeId));
    if (listed.length > 0) answerRequests(world, ring, member, listed);
  }
  traffic.missed = traffic.missed.filter(({ missedBy }) => missedBy.length > 0);
}

function answerRequests(world: World, ring: readonly Daemon[], member: Daemon, listed: readonly MissedMessage[]): void {
  const machine = draftOf(world, member);
  const { nodeId, totem } = machine.corosync;
  const list = listed.map(({ sequence }) => `${sequence.toString(16)} `).join('');
  corosyncLog(world, machine, 'TOTEM', `Retransmit List: ${list}`);

  for (const message of listed.filter(({ missedBy }) => !missedBy.includes(nodeId))) {
    const waiting = ring.filter(({ corosync }) => message.missedBy.includes(corosync.nodeId));
    message.missedBy = receiversMissing(world, member, waiting);
    totem.counters.retransmitted = (totem.counters.retransmitted ?? 0) + 1;
  }
}
