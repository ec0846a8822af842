/**
 * The token of a ring with a lossy or slow link. Unlike that of a healthy ring, it is followed rotation by rotation,
 * because chance decides whether it is late.
 */
import { isPending, schedule } from '../kernel/events';
import { peek } from '../kernel/plain';
import { randomInteger } from '../kernel/random';
import { entryOf } from '../kernel/records';
import type { RingTraffic } from '../world/corosync';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { hasWeakLink, hopsOf, isIntact, rotationTime } from './hops';
import { type CorosyncMachine, type Daemon, daemonsBeforeEvent, draftOf, isAlive, ringDaemons } from './nodes';
import { retransmit, sendMessage } from './retransmission';
import { synchronizeAfter } from './ring';
import { cancelTokenTimers, startTokenTimers, warningTime } from './token';

declare module '../kernel/events' {
  interface EventMap {
    /** The token of a ring with a weak link is back at its representative. */
    'corosync.rotation': { machine: string };
  }
}

/** After this many rotations without a message, the representative holds the token before passing it on. */
const BUSY_ROTATIONS = 30;
/** About as many messages as a healthy ring has sent by the time that Pacemaker runs on it. They aren't counted. */
const START_UP_MESSAGES = 48;

const keyOf = ({ name }: Daemon) => `corosync.rotation/${name}`;

function scheduleRotation(world: World, machine: Daemon, delay: Millis): void {
  const { name } = machine;
  schedule(world, delay, 'corosync.rotation', { machine: name }, { key: keyOf(machine), machine: name });
}

/** The members of a daemon's ring in the token's order, if the token can travel round it. */
function intactRing(world: World, machine: Daemon): Daemon[] | undefined {
  const ring = ringDaemons(world, machine).filter(({ corosync }) => corosync.totem.state === 'operational');
  const isComplete = ring.length > 1 && ring.length === machine.corosync.totem.members.length;
  return isComplete && isIntact(ring) ? ring : undefined;
}

/** Begins or resumes following the token of each ring that has a weak link, or unfinished work from one. */
export function watchWeakRings(world: World): void {
  const hasFaults = peek(world, 'faults').length > 0;

  for (const daemon of daemonsBeforeEvent(world)) {
    const { nodeId, totem } = daemon.corosync;
    if (totem.ring.representative !== nodeId || totem.state !== 'operational') continue;

    const hasWork = totem.traffic !== undefined || totem.syncRotations !== undefined;
    const ring = hasWork || hasFaults ? intactRing(world, daemon) : undefined;
    if (!ring || !(hasWork || hasWeakLink(ring)) || isPending(world, keyOf(daemon))) continue;

    scheduleRotation(world, daemon, totem.tokenMissingSince === null ? 0 : resumptionTime(world, ring));
  }
}

/** Draws how long a ring that is whole again takes to get its token back, which only a retransmission brings. */
function resumptionTime(world: World, ring: readonly Daemon[]): Millis {
  const { tokenRetransmit } = (ring[0] as Daemon).corosync.settings.totem;
  return randomInteger(world, 0, tokenRetransmit) + rotationTime(world, hopsOf(ring), tokenRetransmit);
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

  const { hold, tokenRetransmit } = machine.corosync.settings.totem;
  const traffic = trafficOf(machine);
  const hops = hopsOf(ring);
  for (const member of ring) cancelTokenTimers(world, draftOf(world, member));

  let time = 0;
  while (time === 0) {
    retransmit(world, ring, traffic);
    synchronize(world, ring, traffic);

    const isIdle = traffic.busyRotations === 0 && traffic.missed.length === 0;
    if (!isIdle && traffic.missed.length === 0) traffic.busyRotations--;
    time = rotationTime(world, hops, tokenRetransmit) + (isIdle ? Math.max(1, hold) : 0);

    const isSteady = isIdle && hops.every(({ loss }) => loss === 0) && time < warningTime(machine);
    if (!isSteady) continue;
    if (!hasWeakLink(ring)) delete machine.corosync.totem.traffic;
    return;
  }

  const isLate = time >= warningTime(machine);
  if (isLate) for (const member of ring) startTokenTimers(world, draftOf(world, member), world.now);
  scheduleRotation(world, machine, time);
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
