import type { Reaction } from '../../kernel/kernel';
import type { Extent } from '../../world/medium';
import type { World } from '../../world/world';
import { type Access, type BlockDriver, type IoFailure, ioFailure, type Place, readRange, writeRange } from '../io';
import type { Range } from '../medium';
import { footprintOf } from '../space';
import { closeGeneration, KIB } from './metadata';
import { dropDisk, hasUnresponsivePeer } from './requests';
import { demote, promotionDenial } from './roles';
import {
  type Attached,
  diverge,
  drbdLog,
  isAttached,
  isOpen,
  lowerOf,
  partnerOf,
  partnersOf,
  publish,
  type Side,
  sideAt,
  sidesOn,
  sidesPerPeer,
  sizeOf,
  volumesOf,
} from './side';
import { diskState, hasGoodData, hasQuorum, isAsynchronous, isDrbd9, suspension } from './states';

const sideOf = ({ world, machine, device }: Place<'drbd'>) =>
  sideAt(world, { machine: machine.name, resource: device.backing.resource });
const replicasOf = (side: Side) => [side, ...partnersOf(side)].filter(isAttached);

/** Returns a replica that is UpToDate and accessible, preferring the local one. */
function upToDateReplica(side: Side | undefined, access: Access): Attached | undefined {
  const isGood = (each: Side | undefined): each is Attached =>
    isAttached(each) && diskState(each.resource) === 'UpToDate' && !ioFailure(lowerOf(each), access);
  return isGood(side) ? side : side && partnersOf(side).find(isGood);
}

/** Returns the error for opening a DRBD secondary, or undefined if DRBD 9 can auto-promote it. */
function secondaryFailure(side: Side, access: Access): IoFailure | undefined {
  const { machine, resource } = side;
  if (isDrbd9(machine) && resource.options['auto-promote'] !== 'no' && !promotionDenial(side)) return undefined;
  return access === 'write' && hasGoodData(resource) ? 'EROFS' : 'EMEDIUMTYPE';
}

/**
 * Estimates the KiB that a write changes. A file system is written as a single value, so the growth of its files is
 * counted.
 */
function changedKib({ start, end }: Range, old: readonly Extent[], written: readonly Extent[]): number {
  const weight = (extents: readonly Extent[]) =>
    extents.reduce(
      (sum, { content }) => sum + (content.kind === 'filesystem' ? footprintOf(content.tree).bytes : 0),
      0,
    );
  return 4 * Math.ceil((end - start + Math.max(0, weight(written) - weight(old))) / (4 * KIB));
}

/**
 * Marks as Outdated the replicas that are reachable only through a third node, since they miss this write. Returns
 * whether there were any.
 */
function outdateIndirectReplicas(side: Side): boolean {
  const near = [side, ...partnersOf(side)].map(({ machine }) => machine.name);
  const far = partnersOf(side)
    .flatMap(partnersOf)
    .filter(isAttached)
    .filter(({ machine, resource }) => !near.includes(machine.name) && diskState(resource) === 'UpToDate');
  for (const copy of far) {
    copy.resource.disk.meta.state = 'Outdated';
    publish(copy);
  }
  return far.length > 0;
}

/**
 * Records a write that some replica missed. Each time another replica starts missing writes, the up-to-date ones begin
 * a new data generation.
 */
function noteMissedWrite(side: Side, amount: number): void {
  const { machine, resource } = side;
  const absent = sidesPerPeer(side)
    .filter((face) => !face.connection.isPeerClient && !isAttached(partnerOf(face)))
    .map(({ connection }) => connection.peerName);
  if (!resource.disk && !resource.isClient) absent.push(machine.hostname);
  const [lead, ...rest] = replicasOf(side)
    .map((copy) => copy.resource.disk.meta)
    .filter(({ state }) => state === 'UpToDate');
  if (!lead || absent.length === 0) return;
  if (resource.others) {
    if (outdateIndirectReplicas(side) || absent.some((name) => !resource.behind?.includes(name))) closeGeneration(lead);
    resource.behind = absent;
  }
  diverge(side, lead);
  lead.outOfSync = Math.min(sizeOf(side), lead.outOfSync + amount);
  for (const meta of rest)
    Object.assign(meta, { current: lead.current, base: lead.base && { ...lead.base }, history: [...lead.history] });
}

/**
 * DRBD's block driver. A write completes once it is on all connected replicas. It blocks while a peer is unresponsive,
 * unless the protocol is A. A write that a peer has missed is recorded in the bitmap.
 */
export const driver: BlockDriver<'drbd'> = {
  failure(place, access) {
    const side = sideOf(place);
    if (!side) return 'EIO';
    const closed = side.resource.role === 'Secondary' && secondaryFailure(side, access);
    if (closed) return closed;
    if (suspension(side.resource) !== 'no') return 'blocked';
    const isServed = hasQuorum(side.resource) && upToDateReplica(side, access);
    if (isServed && access === 'read') return undefined;
    const awaitsPeer = hasUnresponsivePeer(side) && !(isServed && isAsynchronous(side.resource));
    if (awaitsPeer || replicasOf(side).some((copy) => ioFailure(lowerOf(copy), access) === 'blocked')) return 'blocked';
    return isServed ? undefined : 'EIO';
  },
  read(place, range) {
    const copy = upToDateReplica(sideOf(place), 'read');
    return readRange(copy && lowerOf(copy), range);
  },
  write(place, range, extents) {
    const side = sideOf(place) as Side;
    const amount = changedKib(range, driver.read(place, range), extents);
    if (side.resource.role === 'Secondary')
      for (const { resource } of volumesOf(side)) Object.assign(resource, { role: 'Primary', isAutoPromoted: true });
    for (const copy of replicasOf(side)) {
      const { counters } = copy.resource;
      if (copy !== side) {
        side.resource.counters.sent += amount;
        counters.received += amount;
      }
      if (writeRange(lowerOf(copy), range, extents)) {
        drbdLog(copy, 'device', 'Local IO failed. Detaching...', 3);
        dropDisk(copy);
      } else counters.written += amount;
    }
    noteMissedWrite(side, amount);
    publish(side);
  },
};

function closedSides(world: World): Side[] {
  return Object.values(world.machines).flatMap((machine) =>
    machine.drbd ? sidesOn(world, machine).filter((side) => side.resource.isAutoPromoted && !isOpen(side)) : [],
  );
}

/** Demotes an auto-promoted DRBD resource when its last user closes it. */
export const autoDemotion: Reaction = {
  concerns: (before, after) => before.machines !== after.machines && closedSides(after).length > 0,
  react(world) {
    for (const side of closedSides(world)) {
      demote(side);
      publish(side);
    }
  },
};
