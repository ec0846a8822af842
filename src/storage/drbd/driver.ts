import type { Reaction } from '../../kernel/kernel';
import type { Extent } from '../../world/medium';
import type { World } from '../../world/world';
import { type Access, type BlockDriver, type IoFailure, ioFailure, type Place, readRange, writeRange } from '../io';
import type { Range } from '../medium';
import { weightOf } from '../space';
import { closeGeneration, diverge, KIB } from './metadata';
import { dropDisk, isSilent } from './requests';
import { demote, promotionDenial } from './roles';
import {
  type Attached,
  facesOf,
  isAttached,
  isOpen,
  lowerOf,
  partnerOf,
  partnersOf,
  publish,
  type Side,
  say,
  sideAt,
  sidesOn,
  sizeOf,
  volumesOf,
} from './side';
import { diskState, hasGoodData, hasQuorum, isDrbd9, suspension } from './states';

const sideOf = ({ world, machine, device }: Place<'drbd'>) =>
  sideAt(world, { machine: machine.name, resource: device.backing.resource });
const copiesOf = (side: Side) => [side, ...partnersOf(side)].filter(isAttached);

/** The nearest copy that is up to date and answers. */
function goodCopy(side: Side | undefined, access: Access): Attached | undefined {
  const isGood = (each: Side | undefined): each is Attached =>
    isAttached(each) && diskState(each.resource) === 'UpToDate' && !ioFailure(lowerOf(each), access);
  return isGood(side) ? side : side && partnersOf(side).find(isGood);
}

/** A secondary can't be opened, unless DRBD 9 could promote it for the opener. */
function secondaryFailure(side: Side, access: Access): IoFailure | undefined {
  const { machine, resource } = side;
  if (isDrbd9(machine) && resource.options['auto-promote'] !== 'no' && !promotionDenial(side)) return undefined;
  return access === 'write' && hasGoodData(resource) ? 'EROFS' : 'EMEDIUMTYPE';
}

/** KiB that a write changes. A file system is written as one value: it counts by how much its files have grown. */
function amountOf({ start, end }: Range, old: readonly Extent[], written: readonly Extent[]): number {
  const weight = (extents: readonly Extent[]) =>
    extents.reduce((sum, { content }) => sum + (content.kind === 'filesystem' ? weightOf(content.tree).bytes : 0), 0);
  return 4 * Math.ceil((end - start + Math.max(0, weight(written) - weight(old))) / (4 * KIB));
}

/** A copy that only a third host still reaches learns from that one that it is missing writes. Gives whether there was one. */
function outdateFarCopies(side: Side): boolean {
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

/** Whenever another copy begins to miss writes, those that get them begin a generation of their own. */
function noteMissedWrite(side: Side, amount: number): void {
  const { world, machine, resource } = side;
  const absent = facesOf(side)
    .filter((face) => !face.connection.isPeerClient && !isAttached(partnerOf(face)))
    .map(({ connection }) => connection.peerName);
  if (!resource.disk && !resource.isClient) absent.push(machine.hostname);
  const [lead, ...rest] = copiesOf(side)
    .map((copy) => copy.resource.disk.meta)
    .filter(({ state }) => state === 'UpToDate');
  if (!lead || absent.length === 0) return;
  if (resource.others) {
    if (outdateFarCopies(side) || absent.some((name) => !resource.behind?.includes(name))) closeGeneration(lead);
    resource.behind = absent;
  }
  diverge(world, lead);
  lead.outOfSync = Math.min(sizeOf(side), lead.outOfSync + amount);
  for (const meta of rest)
    Object.assign(meta, { current: lead.current, base: lead.base && { ...lead.base }, history: [...lead.history] });
}

/** A write is on all copies when it returns. While the peer is silent it waits; once that is given up, the bitmap notes it. */
export const driver: BlockDriver<'drbd'> = {
  failure(place, access) {
    const side = sideOf(place);
    if (!side) return 'EIO';
    const closed = side.resource.role === 'Secondary' && secondaryFailure(side, access);
    if (closed) return closed;
    if (suspension(side.resource) !== 'no') return 'blocked';
    const isServed = hasQuorum(side.resource) && goodCopy(side, access);
    if (isServed && access === 'read') return undefined;
    if (isSilent(side) || copiesOf(side).some((copy) => ioFailure(lowerOf(copy), access) === 'blocked'))
      return 'blocked';
    return isServed ? undefined : 'EIO';
  },
  read(place, range) {
    const copy = goodCopy(sideOf(place), 'read');
    return readRange(copy && lowerOf(copy), range);
  },
  write(place, range, extents) {
    const side = sideOf(place) as Side;
    const amount = amountOf(range, driver.read(place, range), extents);
    if (side.resource.role === 'Secondary')
      for (const { resource } of volumesOf(side)) Object.assign(resource, { role: 'Primary', isAutoPromoted: true });
    for (const copy of copiesOf(side)) {
      const { counters } = copy.resource;
      if (copy !== side) {
        side.resource.counters.sent += amount;
        counters.received += amount;
      }
      if (writeRange(lowerOf(copy), range, extents)) {
        say(copy, 'device', 'Local IO failed. Detaching...', 3);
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

/** What became primary by being opened is secondary again once nobody holds it. */
export const autoDemotion: Reaction = {
  concerns: (before, after) => before.machines !== after.machines && closedSides(after).length > 0,
  react(world) {
    for (const side of closedSides(world)) {
      demote(side);
      publish(side);
    }
  },
};
