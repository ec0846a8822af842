/**
 * votequorum's interface to the quorum device: the calls that corosync-qdevice makes through libvotequorum on the same
 * machine. corosync-qdevice decides whether the device votes for a partition. The real daemon polls continuously; here
 * a poll stays valid until the next one, or until the daemon stops responding.
 */
import { cancelEvent, schedule } from '../kernel/events';
import type { RingId } from '../world/corosync';
import type { World } from '../world/world';
import { corosyncLog } from './journal';
import { announce } from './membership';
import { type CorosyncMachine, clusterDaemons, type Daemon } from './nodes';
import { recalculateAndNotify } from './quorum';

declare module '../kernel/events' {
  interface EventMap {
    /** A registered quorum device has not polled within its timeout. */
    'corosync.device-silent': { machine: string };
  }
}

/** The result of a libvotequorum call: `CS_OK` or an error code. */
export type DeviceAnswer =
  'CS_OK' | 'CS_ERR_EXIST' | 'CS_ERR_NOT_EXIST' | 'CS_ERR_INVALID_PARAM' | 'CS_ERR_MESSAGE_ERROR';

/** Ms that service synchronization takes to finish after the quorum device has polled. */
const AFTER_POLL_MS = 4;

function silenceKey(machine: Pick<CorosyncMachine, 'name'>): string {
  return `corosync.device-silent/${machine.name}`;
}

/** Registers a quorum device. The device casts no vote until its first poll. */
export function registerDevice(world: World, machine: CorosyncMachine, name: string): DeviceAnswer {
  const { quorum, settings } = machine.corosync;
  if (settings.quorum.provider === null || settings.quorum.device === null) return 'CS_ERR_INVALID_PARAM';
  if (quorum.device !== null) return quorum.device.name === name ? 'CS_OK' : 'CS_ERR_EXIST';
  quorum.device = {
    name,
    votes: settings.quorum.device.votes,
    alive: false,
    votesCast: false,
    masterWins: false,
  };
  recalculateAndNotify(world, machine);
  return 'CS_OK';
}

/** Unregisters the quorum device, when its daemon exits cleanly or an administrator removes it. */
export function unregisterDevice(world: World, machine: CorosyncMachine, name: string): DeviceAnswer {
  const { quorum } = machine.corosync;
  if (quorum.device === null) return 'CS_ERR_NOT_EXIST';
  if (quorum.device.name !== name) return 'CS_ERR_INVALID_PARAM';
  quorum.device = null;
  cancelEvent(world, silenceKey(machine));
  resumeSynchronization(world, machine);
  recalculateAndNotify(world, machine);
  return 'CS_OK';
}

/**
 * Marks the quorum device as alive and records whether it votes for this node's partition. The poll is refused unless
 * `ring` is the current ring, as announced by the last `device-asked`.
 */
export function pollDevice(
  world: World,
  machine: CorosyncMachine,
  poll: { name: string; castVote: boolean; ring: RingId },
): DeviceAnswer {
  const { quorum, totem } = machine.corosync;
  const { device } = quorum;
  if (device === null) return 'CS_ERR_NOT_EXIST';
  if (device.name !== poll.name) return 'CS_ERR_INVALID_PARAM';
  if (!sameRing(poll.ring, totem.ring)) return 'CS_ERR_MESSAGE_ERROR';
  cancelEvent(world, silenceKey(machine));
  device.alive = true;
  device.votesCast = poll.castVote;
  device.polledRing = { ...poll.ring };
  if (totem.synchronizing) resumeSynchronization(world, machine);
  else recalculateAndNotify(world, machine);
  return 'CS_OK';
}

/**
 * Starts the `quorum.device.timeout` timer after corosync-qdevice was killed or suspended. Its last vote counts until
 * the timer expires.
 */
export function startDeviceTimeout(world: World, machine: CorosyncMachine): void {
  const { quorum, settings } = machine.corosync;
  if (!quorum.device?.alive) return;
  const { name } = machine;
  const timeout = settings.quorum.device?.timeout ?? 10_000;
  schedule(world, timeout, 'corosync.device-silent', { machine: name }, { key: silenceKey(machine), machine: name });
}

/** Drops the quorum device's vote because the device has not polled within its timeout. */
export function deviceTimedOut(world: World, machine: CorosyncMachine): void {
  const { device } = machine.corosync.quorum;
  if (device === null) return;
  device.alive = false;
  device.votesCast = false;
  recalculateAndNotify(world, machine);
}

/** A vote for an earlier ring doesn't outlast the wait for a new one, or both sides of a split could count it. */
export function dropStaleVote(world: World, machine: CorosyncMachine): void {
  const { quorum, totem } = machine.corosync;
  const { device } = quorum;
  if (!device?.alive || !device.polledRing || sameRing(device.polledRing, totem.ring)) return;
  corosyncLog(world, machine, 'VOTEQ', `lost contact with quorum device ${device.name}`);
  device.alive = false;
  device.votesCast = false;
}

/** Asks the quorum device to vote on a newly formed ring. Service synchronization waits for its poll. */
export function requestDevicePoll(world: World, machine: CorosyncMachine): void {
  const { quorum, totem, settings } = machine.corosync;
  if (quorum.device === null) return;
  const most = settings.quorum.device?.syncTimeout ?? 30_000;
  corosyncLog(
    world,
    machine,
    'VOTEQ',
    `waiting for quorum device ${quorum.device.name} poll (but maximum for ${most} ms)`,
  );
  announce(world, machine, { kind: 'device-asked', ring: { ...totem.ring }, members: [...totem.members] });
}

/**
 * Returns how many more ms service synchronization may wait for a member's quorum device, or null if it need not wait.
 */
export function remainingDeviceWait(world: World, machine: CorosyncMachine): number | null {
  const { totem, settings } = machine.corosync;
  if (settings.quorum.device === null) return null;
  const since = totem.formedAt ?? world.now;
  const left = since + (settings.quorum.device.syncTimeout ?? 30_000) - world.now;
  if (left <= 0) return null;
  return isAnyPollPending(world, machine) ? left : null;
}

/**
 * Whether a ring member is still waiting for its quorum device's poll, or has died. The other members notice a death
 * only when the token is lost.
 */
function isAnyPollPending(world: World, machine: CorosyncMachine): boolean {
  const mates = ringDaemons(world, machine);
  return mates.length < machine.corosync.totem.members.length || mates.some(awaitsPoll);
}

function awaitsPoll({ corosync }: Daemon): boolean {
  const { device } = corosync.quorum;
  return device !== null && !(device.polledRing && sameRing(device.polledRing, corosync.totem.ring));
}

/** Finishes service synchronization on all members together, once every member's quorum device has polled. */
function resumeSynchronization(world: World, machine: CorosyncMachine): void {
  if (isAnyPollPending(world, machine)) return;
  for (const { name, corosync } of ringDaemons(world, machine))
    if (corosync.totem.synchronizing)
      schedule(
        world,
        AFTER_POLL_MS,
        'corosync.synchronized',
        { machine: name },
        { key: `corosync.synchronized/${name}`, machine: name },
      );
}

export function ringDaemons(world: World, machine: CorosyncMachine): Daemon[] {
  return clusterDaemons(world, machine).filter((each) =>
    sameRing(each.corosync.totem.ring, machine.corosync.totem.ring),
  );
}

function sameRing(a: RingId, b: RingId): boolean {
  return a.representative === b.representative && a.sequence === b.sequence;
}
