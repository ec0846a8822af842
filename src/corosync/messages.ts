/** The messages that corosync daemons exchange. Each is delivered as an event on the receiving machine. */
import { schedule } from '../kernel/events';
import { plain } from '../kernel/plain';
import type { RingId } from '../world/corosync';
import type { World } from '../world/world';
import { canDeliver } from './links';
import { type CorosyncMachine, type Daemon, daemonsBeforeEvent, inSameCluster, ringDaemons } from './nodes';

export type Message =
  /** A join message lists the nodes that the sender considers participating, and those it considers failed. */
  | { kind: 'join'; processors: number[]; failed: number[]; sequence: number }
  /** Announces the agreed ring, which each member then enters. */
  | {
      kind: 'form';
      ring: RingId;
      members: number[];
      /** Each member's previous ring id in the format of `ringText`, keyed by node id. */
      previous: Record<string, string>;
    }
  /** A merge-detect message from the representative of another ring. */
  | { kind: 'merge'; ring: RingId }
  /** The sender is shutting down cleanly. */
  | { kind: 'leave' }
  /** The remaining messages belong to the cfg and votequorum services, and reach all members in order. */
  | { kind: 'shutdown' }
  | { kind: 'reload' }
  | { kind: 'expected-votes'; votes: number }
  | { kind: 'node-votes'; nodeId: number; votes: number }
  /** The sender's votes after a reload, and its expected votes if it has quorum. */
  | { kind: 'reloaded-votes'; votes: number; expected: number }
  | { kind: 'cancel-waiting' }
  | { kind: 'kill'; nodeId: number };

export type Form = Extract<Message, { kind: 'form' }>;

declare module '../kernel/events' {
  interface EventMap {
    'corosync.message': { machine: string; from: number; message: Message };
    /** One message is delivered to several machines at the same simulated time, in the order listed. */
    'corosync.broadcast': { machines: string[]; from: number; message: Message };
  }
}

/** Network latency in ms, rounded up from 0.3. */
export const WIRE_MS = 1;

/** Sends a message to one daemon. Returns false if that daemon is unreachable. */
export function send(world: World, from: CorosyncMachine, to: Daemon, message: Message, delay = WIRE_MS): boolean {
  if (from.name !== to.name && !canDeliver(from, to)) return false;
  schedule(
    world,
    delay,
    'corosync.message',
    { machine: to.name, from: from.corosync.nodeId, message },
    { machine: to.name },
  );
  return true;
}

/** Sends a message to every other reachable daemon of the cluster that the filter accepts. */
export function broadcast(
  world: World,
  from: CorosyncMachine,
  message: Message,
  isNews: (to: Daemon) => boolean = () => true,
): void {
  // Snapshot only the corosync state: a snapshot of the whole machine would copy its log.
  const sender: Daemon = { name: from.name, power: from.power, corosync: plain(from.corosync) };
  const machines = daemonsBeforeEvent(world)
    .filter((to) => to.name !== sender.name && inSameCluster(sender, to) && canDeliver(sender, to) && isNews(to))
    .map((to) => to.name);
  if (machines.length === 0) return;
  schedule(world, WIRE_MS, 'corosync.broadcast', { machines, from: sender.corosync.nodeId, message });
}

/** Sends a message to all members of the sender's ring, including the sender. */
export function multicast(world: World, from: CorosyncMachine, message: Message): void {
  for (const to of ringDaemons(world, from)) send(world, from, to, message);
}
