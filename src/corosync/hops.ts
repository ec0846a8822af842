/** The token's way from member to member, where links are lossy or slow. */
import { entryOf } from '../kernel/records';
import { isLost, runLength } from '../network/weak-links';
import type { LinkState } from '../world/corosync';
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

const someLink = (ring: readonly Daemon[], test: (link: LinkState) => boolean): boolean =>
  ring.some(({ corosync }) => ring.some((to) => Object.values(corosync.links[to.corosync.nodeId] ?? {}).some(test)));

/** Whether any link between these daemons loses or delays packets, even if knet doesn't use it now. */
export function hasWeakLink(ring: readonly Daemon[]): boolean {
  return someLink(ring, ({ weakness }) => weakness !== undefined);
}

/** Whether a link between these daemons has just come back. */
export function hasRecoveredLink({ now }: World, ring: readonly Daemon[]): boolean {
  return someLink(ring, ({ graceUntil = 0 }) => now < graceUntil);
}

export const hopsOf = (ring: readonly Daemon[]): Hop[] =>
  ring.map((from, position) => hopBetween(from, successorOf(ring, position)));

/** How long the token travels, until it is back at the representative or the member at `lostAt` sends it in vain. */
export interface Journey {
  readonly time: Millis;
  readonly lostAt?: number;
}

/** Draws how far the token gets from the member at a position, which first holds it for `heldMs`. */
export function passToken(world: World, hops: readonly Hop[], from: number, heldMs: Millis): Journey {
  let time = heldMs;
  for (const [offset, { loss, delayMs }] of hops.slice(from).entries()) {
    if (isLost(world, loss)) return { time, lostAt: from + offset };
    time += delayMs;
  }
  return { time };
}

/** Draws the time of one rotation. Each loss of the token costs a wait for its retransmission. */
export function rotationTime(world: World, hops: readonly Hop[], retransmitMs: Millis): Millis {
  return hops.reduce((total, { loss, delayMs }) => total + delayMs + runLength(world, loss) * retransmitMs, 0);
}
