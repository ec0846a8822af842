/** The token's way from member to member, where links are lossy or slow. */
import { entryOf } from '../kernel/records';
import { runLength } from '../network/weak-links';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { canDeliver } from './links';
import type { Daemon } from './nodes';

export interface Hop {
  readonly loss: number;
  readonly delayMs: Millis;
}

/** What one daemon's packets to another suffer, on the links that knet chooses for them. */
export function hopBetween({ corosync }: Daemon, to: Daemon): Hop {
  const { linkMode = 'passive', totem } = corosync.settings;
  const priority = (number: string) => entryOf(totem.interfaces, number)?.priority ?? 1;
  const hops = Object.entries(corosync.links[to.corosync.nodeId] ?? {})
    .filter(([, link]) => link.connected && link.sends)
    .sort(([a], [b]) => priority(b) - priority(a))
    .map(([, { weakness }]) => ({ loss: weakness?.lossThere ?? 0, delayMs: weakness?.delayThereMs ?? 0 }));

  const [best = { loss: 0, delayMs: 0 }] = hops;
  if (linkMode === 'passive' || hops.length < 2) return best;

  const losses = hops.map(({ loss }) => loss);
  const delays = hops.map(({ delayMs }) => delayMs);
  if (linkMode === 'active') return { loss: losses.reduce((a, b) => a * b), delayMs: Math.min(...delays) };
  return { loss: mean(losses), delayMs: Math.round(mean(delays)) };
}

const mean = (values: readonly number[]) => values.reduce((a, b) => a + b) / values.length;

const successorOf = (ring: readonly Daemon[], position: number) => ring[(position + 1) % ring.length] as Daemon;

export const isIntact = (ring: readonly Daemon[]): boolean =>
  ring.every((from, position) => canDeliver(from, successorOf(ring, position)));

/** Whether any link between these daemons loses or delays packets, even if knet doesn't use it now. */
export function hasWeakLink(ring: readonly Daemon[]): boolean {
  return ring.some(({ corosync }) =>
    ring.some((to) => Object.values(corosync.links[to.corosync.nodeId] ?? {}).some(({ weakness }) => weakness)),
  );
}

export const hopsOf = (ring: readonly Daemon[]): Hop[] =>
  ring.map((from, position) => hopBetween(from, successorOf(ring, position)));

/** Draws the time of one rotation. Each loss of the token costs a wait for its retransmission. */
export function rotationTime(world: World, hops: readonly Hop[], retransmitMs: Millis): Millis {
  return hops.reduce((total, { loss, delayMs }) => total + delayMs + runLength(world, loss) * retransmitMs, 0);
}
