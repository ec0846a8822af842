/**
 * The quorum device as votequorum hears of it: what its daemon (corosync-qdevice) says on the same machine through
 * libvotequorum. Whether the device votes for a partition is that daemon's affair.
 *
 * The real daemon repeats its poll all the time. Here a poll holds until the next one, or until the device falls silent.
 */
import { cancelEvent, schedule } from '../kernel/events';
import type { RingId } from '../world/corosync';
import type { World } from '../world/world';
import { say } from './journal';
import { announce } from './membership';
import { type CorosyncMachine, clusterDaemons, type Daemon } from './nodes';
import { recount } from './quorum';

declare module '../kernel/events' {
  interface EventMap {
    /** A registered quorum device was silent for too long. */
    'corosync.device-silent': { machine: string };
  }
}

/** corosync's answer: `CS_OK` or the error that the library returns. */
export type DeviceAnswer =
  | 'CS_OK'
  | 'CS_ERR_EXIST'
  | 'CS_ERR_NOT_EXIST'
  | 'CS_ERR_INVALID_PARAM'
  | 'CS_ERR_MESSAGE_ERROR';

/** What the services need once the device has polled. */
const AFTER_POLL_MS = 4;

function silenceKey(machine: Pick<CorosyncMachine, 'name'>): string {
  return `corosync.device-silent/${machine.name}`;
}

/** A device's daemon connects. Until its first poll it has no vote. */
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
  recount(world, machine);
  return 'CS_OK';
}

/** The device's daemon leaves in an orderly way, or an administrator takes the device out. */
export function unregisterDevice(world: World, machine: CorosyncMachine, name: string): DeviceAnswer {
  const { quorum } = machine.corosync;
  if (quorum.device === null) return 'CS_ERR_NOT_EXIST';
  if (quorum.device.name !== name) return 'CS_ERR_INVALID_PARAM';
  quorum.device = null;
  cancelEvent(world, silenceKey(machine));
  releaseServices(world, machine);
  recount(world, machine);
  return 'CS_OK';
}

/**
 * The device is there and gives its votes to this node's partition, or doesn't. `ring` is the ring that it speaks of: that of
 * the last `device-asked`; a poll for any other is refused.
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
  if (totem.synchronizing) releaseServices(world, machine);
  else recount(world, machine);
  return 'CS_OK';
}

/** The device's daemon died or was stopped by a signal: its last poll holds for `quorum.device.timeout` only. */
export function silenceDevice(world: World, machine: CorosyncMachine): void {
  const { quorum, settings } = machine.corosync;
  if (!quorum.device?.alive) return;
  const { name } = machine;
  const timeout = settings.quorum.device?.timeout ?? 10_000;
  schedule(world, timeout, 'corosync.device-silent', { machine: name }, { key: silenceKey(machine), machine: name });
}

/** Nothing was heard of the device for too long. */
export function deviceTimedOut(world: World, machine: CorosyncMachine): void {
  const { device } = machine.corosync.quorum;
  if (device === null) return;
  device.alive = false;
  device.votesCast = false;
  recount(world, machine);
}

/** A new ring stands: the device is asked again whom it votes for. The services wait for it. */
export function askDevice(world: World, machine: CorosyncMachine): void {
  const { quorum, totem, settings } = machine.corosync;
  if (quorum.device === null) return;
  const most = settings.quorum.device?.syncTimeout ?? 30_000;
  say(world, machine, 'VOTEQ', `waiting for quorum device ${quorum.device.name} poll (but maximum for ${most} ms)`);
  announce(world, machine, { kind: 'device-asked', ring: { ...totem.ring }, members: [...totem.members] });
}

/** How long the services of a ring still wait for some member's device; null: they don't. */
export function waitsForDevice(world: World, machine: CorosyncMachine): number | null {
  const { totem, settings } = machine.corosync;
  if (settings.quorum.device === null) return null;
  const since = totem.formedAt ?? world.now;
  const left = since + (settings.quorum.device.syncTimeout ?? 30_000) - world.now;
  if (left <= 0) return null;
  return isAnybodyMissing(world, machine) ? left : null;
}

/** Whether a member of the ring has yet to hear its device, or is dead, which the others notice only when the token is lost. */
function isAnybodyMissing(world: World, machine: CorosyncMachine): boolean {
  const mates = ringMates(world, machine);
  return mates.length < machine.corosync.totem.members.length || mates.some(owesPoll);
}

function owesPoll({ corosync }: Daemon): boolean {
  const { device } = corosync.quorum;
  return device !== null && !(device.polledRing && sameRing(device.polledRing, corosync.totem.ring));
}

/** The services of all members go on together once every device has polled. */
function releaseServices(world: World, machine: CorosyncMachine): void {
  if (isAnybodyMissing(world, machine)) return;
  for (const { name, corosync } of ringMates(world, machine))
    if (corosync.totem.synchronizing)
      schedule(
        world,
        AFTER_POLL_MS,
        'corosync.synchronized',
        { machine: name },
        { key: `corosync.synchronized/${name}`, machine: name },
      );
}

function ringMates(world: World, machine: CorosyncMachine): Daemon[] {
  return clusterDaemons(world, machine).filter((each) =>
    sameRing(each.corosync.totem.ring, machine.corosync.totem.ring),
  );
}

function sameRing(a: RingId, b: RingId): boolean {
  return a.representative === b.representative && a.sequence === b.sequence;
}
