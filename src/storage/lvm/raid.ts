/**
 * The kernel's raid1 target. Writes go to every in-sync image. An image that misses a write is excluded until it is
 * resynchronised.
 */
import type { Segment } from '../../world/storage';
import { type BlockDriver, ioFailure, type Place, readContent, readRange, writeContent, writeRange } from '../io';
import { WHOLE } from '../medium';

interface Copy {
  readonly data: Place;
  readonly superblock: Place;
  /** The event count in the image's superblock; undefined if the image is unreadable. */
  readonly events: number | undefined;
}

function copiesOf({ world, machine, device }: Place<'raid1'>): Copy[] {
  const placeOf = (segments: Segment[]): Place => {
    const size = segments.reduce((sum, segment) => sum + segment.size, 0);
    const backing = { driver: 'linear' as const, segments };
    return {
      world,
      machine,
      device: { name: '', type: 'lvm', major: 0, minor: 0, links: [], below: [], size, backing },
    };
  };
  return device.backing.images.map((image) => {
    const [data, superblock] = [placeOf(image.data), placeOf(image.superblock)];
    const isLost = image.data.length === 0 || ioFailure(data, 'read') || ioFailure(superblock, 'read');
    return { data, superblock, events: isLost ? undefined : (readContent(superblock, 'raid')?.events ?? 0) };
  });
}

/**
 * Returns the in-sync images, which have the highest event count. An image with a count of 0 was never synchronised.
 */
function currentOf(copies: readonly Copy[]): Copy[] {
  const most = Math.max(1, ...copies.map(({ events = 0 }) => events));
  return copies.filter(({ events }) => events === most);
}

/** Returns for each raid1 image whether it is in sync. */
export function imageStates(place: Place<'raid1'>): boolean[] {
  const copies = copiesOf(place);
  return copies.map((copy) => currentOf(copies).includes(copy));
}

/** Marks the given raid1 images as in sync. The others are overwritten at the next resynchronisation. */
export function markCurrent(place: Place<'raid1'>, isCurrent: readonly boolean[]): void {
  const copies = copiesOf(place);
  const events = 1 + Math.max(0, ...copies.map((copy) => copy.events ?? 0));
  for (const [at, copy] of copies.entries())
    if (copy.events !== undefined) writeContent(copy.superblock, isCurrent[at] ? { kind: 'raid', events } : null);
}

/** Copies the data to all out-of-sync raid1 images, instantly. */
export function resynchronise(place: Place<'raid1'>): void {
  const copies = copiesOf(place);
  const [source] = currentOf(copies);
  if (!source?.events) return;
  for (const { data, superblock, events } of copies)
    if (events !== undefined && events < source.events && !writeRange(data, WHOLE, readRange(source.data, WHOLE)))
      writeContent(superblock, { kind: 'raid', events: source.events });
}

export const raid1: BlockDriver<'raid1'> = {
  failure(place, access) {
    const copies = copiesOf(place);
    if (copies.some(({ data }) => ioFailure(data, access) === 'blocked')) return 'blocked';
    const failures = currentOf(copies).map(({ data }) => ioFailure(data, access));
    return failures.includes(undefined) ? undefined : (failures[0] ?? 'EIO');
  },
  read: (place, range) => readRange(currentOf(copiesOf(place))[0]?.data, range),
  write(place, range, extents) {
    const copies = copiesOf(place);
    const written = currentOf(copies).filter(({ data }) => !writeRange(data, range, extents));
    if (written.length === copies.length) return;
    for (const { superblock, events = 0 } of written) writeContent(superblock, { kind: 'raid', events: events + 1 });
  },
};
