/**
 * Totem's token timeout. The simulation does not pass a token around. It checks whether one could travel the whole ring
 * and, if not, calculates when each member last received it.
 */
import { cancelEvent, schedule } from '../kernel/events';
import { peek } from '../kernel/plain';
import { randomInteger } from '../kernel/random';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { hasRecoveredLink, hasWeakLink } from './hops';
import { corosyncLog } from './journal';
import { canDeliver } from './links';
import { type CorosyncMachine, type Daemon, daemonsBeforeEvent, draftOf, inSameCluster, liveDaemons } from './nodes';

declare module '../kernel/events' {
  interface EventMap {
    /** A member has gone without the token long enough to log a warning, or to declare the token lost. */
    'corosync.token': { machine: string; stage: 'warning' | 'lost' };
    /** Rechecks the token of every ring, after all members have had time to enter a new one. */
    'corosync.watch': Record<string, never>;
  }
}

const STAGES = ['warning', 'lost'] as const;

function tokenKey(machine: CorosyncMachine, stage: (typeof STAGES)[number]): string {
  return `corosync.token.${stage}/${machine.name}`;
}

/** Checks whether the token can travel around each ring, and starts or cancels the members' token timers. */
export function watchTokens(world: World): void {
  const rings = new Map<string, Daemon[]>();
  const daemons = liveDaemons(world);
  for (const machine of daemons) {
    const { totem } = machine.corosync;
    if (totem.state !== 'operational') continue;
    const cluster = daemons.findIndex((each) => inSameCluster(each, machine));
    const ring = `${cluster} ${totem.ring.representative}.${totem.ring.sequence}`;
    rings.set(ring, [...(rings.get(ring) ?? []), machine]);
  }
  for (const machines of rings.values()) watchRing(world, machines);
}

/** Whether any daemon is waiting for a token that cannot arrive. */
export function isTokenMissing(world: World): boolean {
  return daemonsBeforeEvent(world).some((each) => each.corosync.totem.tokenMissingSince !== null);
}

/** Schedules a token check for when a new ring's commit token has reached all members. */
export function scheduleTokenCheck(world: World, delay: Millis): void {
  schedule(world, delay, 'corosync.watch', {}, { key: 'corosync.watch' });
}

/**
 * Starts or cancels the token timers of one ring. `machines` are read-only snapshots, so changes go through `world`.
 */
function watchRing(world: World, machines: readonly Daemon[]): void {
  const first = machines[0] as Daemon;
  const members = first.corosync.totem.members;
  const order = members.map((nodeId) => machines.find((each) => each.corosync.nodeId === nodeId));
  const broken = brokenHop(order);
  if (broken === null) {
    const waiting = machines.filter(({ corosync }) => corosync.totem.tokenMissingSince !== null);
    // Over a weak link, or one that was down, the token takes its time, and rotation.ts cancels the timers.
    if (waiting.length > 0 && (hasWeakLink(machines) || needsRetransmission(world, machines))) return;
    for (const machine of waiting) cancelTokenTimers(world, draftOf(world, machine));
    return;
  }
  const { hold } = first.corosync.settings.totem;
  // The representative holds the token while the ring is idle. The ring broke at a random point in that hold time.
  const lastRound = world.now - randomInteger(world, 0, Math.max(0, hold));
  const unaware = order.flatMap((machine) => (machine?.corosync.totem.tokenMissingSince === null ? machine : []));
  for (const machine of inOrderOfExpiry(world, unaware)) {
    const position = order.indexOf(machine);
    const gotItOnceMore = order[0] !== undefined && position > 0 && position <= broken;
    startTokenTimers(world, draftOf(world, machine), gotItOnceMore ? lastRound + hold : lastRound);
  }
}

/**
 * The members' timers expire within a millisecond. Of two that can't reach each other, the first has the other one
 * excluded, and on real nodes that was each about as often. Only lossy and slow networks draw it, so that clean cuts keep
 * the outcome that stored results have.
 */
export function inOrderOfExpiry(world: World, members: readonly Daemon[]): readonly Daemon[] {
  const isDrawn = members.length > 2 && peek(world, 'faults').some(({ verdict }) => verdict === 'delay');
  return isDrawn && randomInteger(world, 0, 1) === 1 ? members.toReversed() : members;
}

/** A token is lost while a link is down. One that was sent to a suspended daemon waits in that daemon's socket. */
function needsRetransmission(world: World, ring: readonly Daemon[]): boolean {
  const since = Math.min(...ring.map(({ corosync }) => corosync.totem.tokenMissingSince ?? world.now));
  const wasSuspended = ring.some(({ corosync }) => (corosync.thawedAt ?? -1) >= since);
  return !wasSuspended && hasRecoveredLink(world, ring);
}

/**
 * Returns the position of the first member that cannot pass the token to its successor, or null if the ring is intact.
 */
function brokenHop(order: readonly (Daemon | undefined)[]): number | null {
  if (order.length === 1) return null;
  for (const [position, machine] of order.entries()) {
    const next = order[(position + 1) % order.length];
    if (!machine || !next || !canDeliver(machine, next)) return position;
  }
  return null;
}

/** How long the token may be missing before a daemon first reacts. */
export function warningTime({ corosync }: Daemon): Millis {
  const { token, tokenWarning } = corosync.settings.totem;
  return tokenWarning === 0 ? token : Math.floor((token * tokenWarning) / 100);
}

export function startTokenTimers(world: World, machine: CorosyncMachine, since: Millis): void {
  const { totem, settings } = machine.corosync;
  totem.tokenMissingSince = since;
  const { token, tokenWarning } = settings.totem;
  for (const stage of STAGES) {
    if (stage === 'warning' && tokenWarning === 0) continue;
    const after = stage === 'lost' ? token : warningTime(machine);
    schedule(
      world,
      Math.max(0, since + after - world.now),
      'corosync.token',
      { machine: machine.name, stage },
      { key: tokenKey(machine, stage), machine: machine.name },
    );
  }
}

/** Cancels a daemon's token timers, because the token arrived or the daemon left the ring. */
export function cancelTokenTimers(world: World, machine: CorosyncMachine): void {
  if (machine.corosync.totem.tokenMissingSince === null) return;
  machine.corosync.totem.tokenMissingSince = null;
  for (const stage of STAGES) cancelEvent(world, tokenKey(machine, stage));
}

/** Logs that the token has been missing for `token_warning` percent of the token timeout. */
export function logTokenWarning(world: World, machine: CorosyncMachine): void {
  const text = `Token has not been received in ${warningTime(machine)} ms`;
  corosyncLog(world, machine, 'TOTEM', text, 'info');
}
