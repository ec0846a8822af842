/**
 * The token of a ring with a lossy or slow link. Unlike that of a healthy ring, it is followed rotation by rotation,
 * because chance decides whether it is late. So is a token that waits for its retransmission after a link has come back.
 */
import { isPending, schedule } from '../kernel/events';
import { peek } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { RingTraffic } from '../world/corosync';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { hasWeakLink, hopsOf, isIntact, type Journey, passToken } from './hops';
import {
  type CorosyncMachine,
  type Daemon,
  daemonsBeforeEvent,
  draftOf,
  isAlive,
  liveDaemons,
  ringDaemons,
} from './nodes';
import { retransmit, sendMessage } from './retransmission';
import { synchronizeAfter } from './ring';
import { cancelTokenTimers, inOrderOfExpiry, startTokenTimers, warningTime } from './token';

declare module '../kernel/events' {
  interface EventMap {
    /** The token of a ring with a weak link is back at its representative, or is sent again because it was `lost`. */
    'corosync.rotation': { machine: string; lost?: LostToken };
  }
}

export interface LostToken {
  /** Of the member that sends it again. */
  position: number;
  /** When its rotation began. */
  since: Millis;
}

/** After this many rotations without a message, the representative holds the token before passing it on. */
const BUSY_ROTATIONS = 30;
/** About as many messages as a healthy ring has sent by the time that Pacemaker runs on it. They aren't counted. */
const START_UP_MESSAGES = 48;

const keyOf = ({ name }: Daemon) => `corosync.rotation/${name}`;

function scheduleRotation(world: World, machine: Daemon, delay: Millis, lost?: LostToken): void {
  const { name } = machine;
  const payload = lost ? { machine: name, lost } : { machine: name };
  schedule(world, delay, 'corosync.rotation', payload, { key: keyOf(machine), machine: name });
}

/** The members of a daemon's ring in the token's order, if the token can travel round it. */
function intactRing(world: World, machine: Daemon): Daemon[] | undefined {
  const ring = ringDaemons(world, machine).filter(({ corosync }) => corosync.totem.state === 'operational');
  const isComplete = ring.length > 1 && ring.length === machine.corosync.totem.members.length;
  return isComplete && isIntact(ring) ? ring : undefined;
}

/** Begins or resumes following the token of each ring that has a weak link, or unfinished work from one. */
export function watchWeakRings(world: World): void {
  if (peek(world, 'faults').length === 0 && !daemonsBeforeEvent(world).some(hasWork)) return;

  for (const daemon of liveDaemons(world)) {
    const { nodeId, totem } = daemon.corosync;
    if (totem.ring.representative !== nodeId || totem.state !== 'operational') continue;

    const ring = intactRing(world, daemon);
    if (!ring || !(ring.some(hasWork) || hasWeakLink(ring)) || isPending(world, keyOf(daemon))) continue;

    const [since] = ring.flatMap(({ corosync }) => corosync.totem.tokenMissingSince ?? []);
    if (since === undefined) scheduleRotation(world, daemon, 0);
    else scheduleRotation(world, daemon, untilRetransmission(world, daemon, since), { position: 0, since });
  }
}

const hasWork = ({ corosync: { totem } }: Daemon): boolean =>
  totem.traffic !== undefined || totem.syncRotations !== undefined || totem.tokenMissingSince !== null;

/** A missing token was first sent once the representative had held it, and has been repeated at even intervals. */
function untilRetransmission({ now }: World, { corosync }: Daemon, since: Millis): Millis {
  const { hold, tokenRetransmit } = corosync.settings.totem;
  const interval = Math.max(1, tokenRetransmit);
  const sentAt = since + hold;
  return sentAt + Math.max(0, Math.ceil((now - sentAt) / interval)) * interval - now;
}

/** Tells a machine's corosync that a client multicasts a message. That matters only on a ring with a weak link. */
export function noteMulticast(world: World, machineName: string): void {
  if (peek(world, 'faults').length === 0) return;

  const machine = entryOf(world.machines, machineName);
  const ring = isAlive(machine) ? intactRing(world, machine) : undefined;
  if (!machine || !ring || !hasWeakLink(ring)) return;

  const representative = draftOf(world, ring[0] as Daemon);
  const traffic = trafficOf(representative);
  sendMessage(world, ring, traffic, machine as CorosyncMachine);
  traffic.busyRotations = BUSY_ROTATIONS;
  if (!isPending(world, keyOf(representative))) scheduleRotation(world, representative, 0);
}

function trafficOf({ corosync: { totem } }: CorosyncMachine): RingTraffic {
  const sequence = totem.syncRotations === undefined ? START_UP_MESSAGES : 0;
  totem.traffic ??= { sequence, busyRotations: 0, missed: [] };
  return totem.traffic;
}

/** Passes the token round until a rotation takes time, and schedules its return. A broken ring is left to token.ts. */
export function rotateToken(world: World, machine: CorosyncMachine): void {
  const ring = intactRing(world, machine);
  if (!ring) return;

  const { hold } = machine.corosync.settings.totem;
  const traffic = trafficOf(machine);
  const hops = hopsOf(ring);
  for (const member of ring) cancelTokenTimers(world, draftOf(world, member));

  let journey: Journey = { time: 0 };
  while (journey.time === 0 && journey.lostAt === undefined) {
    retransmit(world, ring, traffic);
    synchronize(world, ring, traffic);

    const isIdle = traffic.busyRotations === 0 && traffic.missed.length === 0;
    if (!isIdle && traffic.missed.length === 0) traffic.busyRotations--;
    journey = passToken(world, hops, 0, isIdle ? Math.max(1, hold) : 0);

    const isSteady = isIdle && hops.every(({ loss }) => loss === 0) && journey.time < warningTime(machine);
    if (!isSteady) continue;
    if (!hasWeakLink(ring)) delete machine.corosync.totem.traffic;
    return;
  }

  awaitToken(world, ring, journey, world.now);
}

/** Sends a lost token again, on the link that knet has chosen by now. */
export function resendToken(world: World, machine: CorosyncMachine, { position, since }: LostToken): void {
  const ring = intactRing(world, machine);
  if (!ring) return;

  const isOfEarlierRing = since < (machine.corosync.totem.formedAt ?? 0);
  if (isOfEarlierRing) rotateToken(world, machine);
  else awaitToken(world, ring, passToken(world, hopsOf(ring), position, 0), since);
}

/** Schedules the token's return or its retransmission, and starts the members' timers if that will be late. */
function awaitToken(world: World, ring: readonly Daemon[], { time, lostAt }: Journey, since: Millis): void {
  const representative = ring[0] as Daemon;
  const { tokenRetransmit } = representative.corosync.settings.totem;
  const delay = lostAt === undefined ? time : time + Math.max(1, tokenRetransmit);

  const isLate = world.now + delay - since >= warningTime(representative);
  const unaware = isLate ? ring.filter(({ corosync }) => corosync.totem.tokenMissingSince === null) : [];
  for (const member of inOrderOfExpiry(world, unaware)) startTokenTimers(world, draftOf(world, member), since);

  scheduleRotation(world, representative, delay, lostAt === undefined ? undefined : { position: lostAt, since });
}

/** Takes the services of a new ring one step further. Each step waits until everyone has the messages of the last. */
function synchronize(world: World, ring: readonly Daemon[], traffic: RingTraffic): void {
  const members = ring.map((member) => draftOf(world, member));
  const left = Math.max(...members.map(({ corosync }) => corosync.totem.syncRotations ?? -1));
  if (left < 0 || traffic.missed.length > 0) return;

  traffic.busyRotations = BUSY_ROTATIONS;
  for (const [position, member] of members.entries()) {
    if (left > 0) {
      member.corosync.totem.syncRotations = left - 1;
      sendMessage(world, ring, traffic, ring[position] as Daemon);
    } else {
      delete member.corosync.totem.syncRotations;
      synchronizeAfter(world, member, 0);
    }
  }
}
