/** Compares what disks hold besides files: partition tables, labels, superblocks and raw bytes. */
import { entryOf } from '../../../kernel/records';
import { peekInode } from '../../../machine/files';
import type { Content } from '../../../world/medium';
import type { World } from '../../../world/world';
import { type Change, changedLeaves, storedValues } from './change';
import { DISK_RECORDS } from './harmless';
import { type DiskImage, diskOf, imagesOf } from './images';

/** See files.ts. */
const FILE_TREES = ['tree', 'system'];

const isLeftOut = (name: string) => DISK_RECORDS.has(name) || FILE_TREES.includes(name);

/** All of DRBD's metadata, and of a snapshot's, changes with the data. */
const textOf = (content: Content) =>
  content.kind === 'drbd' || content.kind === 'exceptions'
    ? content.kind
    : JSON.stringify(content, (name, value) => (isLeftOut(name) ? undefined : value));

const leavesOf = (image?: DiskImage) =>
  new Map(image?.file.extents?.map(({ offset, content }) => [String(offset), textOf(content)]));

export function* diskChanges(before: World, after: World): Iterable<Change> {
  for (const [id, image] of imagesOf(after)) {
    const old = imagesOf(before).get(id);
    if (old?.file.extents === image.file.extents) continue;

    const user = Object.values(after.machines).find((machine) => diskOf(image, machine));
    for (const [offset, was, now] of changedLeaves(leavesOf(old), leavesOf(image)))
      yield {
        id: `disk ${id} ${offset}`,
        part: 'disk',
        topics: ['disk', 'volume'],
        subject: (user ?? image.machine).name,
        key: `disk ${diskOf(image, user) ?? image.path} content`,
        ...storedValues(was, now),
      };
  }
}

const contentsOf = (image?: DiskImage) => image?.file.extents?.map(({ content }) => content) ?? [];

const damagedIn = (contents: readonly Content[]) => contents.filter((each) => 'damage' in each && each.damage).length;

/**
 * The disks that were written to directly, as a machine names them. Zeros on a blank disk leave an equal value, so this
 * compares identities, and `after` must have been derived from `before`.
 */
export function rawWrites(before: World, after: World, machine: string): string[] {
  return [...imagesOf(after)].flatMap(([id, image]) => {
    const old = imagesOf(before).get(id);
    const holder = entryOf(before.machines, image.machine.name);
    if (old?.file.extents === image.file.extents || !holder || !peekInode(holder, image.path)) return [];

    const known = contentsOf(old);
    const written = contentsOf(image).filter((content) => !known.includes(content));
    const isRaw = written.every(({ kind }) => kind === 'bytes') || damagedIn(contentsOf(image)) > damagedIn(known);
    return (isRaw && diskOf(image, entryOf(after.machines, machine))) || [];
  });
}
