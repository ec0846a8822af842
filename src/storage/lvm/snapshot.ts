/**
 * LVM's copy-on-write snapshots. The store references the snapshot's entire contents, since sharing values is free, but
 * only changed data counts against its size.
 */
import { byteLength } from '../../machine/bytes';
import { fileSize } from '../../machine/files';
import { kernelLog } from '../../machine/log';
import type { FileTree, Inode } from '../../world/file';
import type { Extent } from '../../world/medium';
import {
  type BlockDriverTable,
  ioFailure,
  type Place,
  placeOf,
  readContent,
  readRange,
  writeContent,
  writeRange,
} from '../io';
import { overwritten, WHOLE, within } from '../medium';

export const CHUNK = 4096;

/** Maps each file or structure on a device to its size in bytes, under a key that changes whenever it is written. */
function piecesOf(extents: readonly Extent[]): Map<string, number> {
  const pieces = new Map<string, number>();
  const add = (path: string, inode: Inode) => {
    pieces.set(`${path} ${inode.mtime} ${fileSize(inode)}`, fileSize(inode));
    if (inode.kind === 'directory')
      for (const [name, entry] of Object.entries(inode.entries)) add(`${path}/${name}`, entry);
  };
  const addTree = (id: string, { root, links }: FileTree) => {
    for (const [name, inode] of Object.entries({ root, ...links })) add(`${id} ${name}`, inode);
  };
  for (const { offset, content } of extents) {
    if (content.kind === 'filesystem') addTree(content.signature.uuid, content.tree);
    else if (content.kind === 'bytes') pieces.set(`${offset} ${content.text}`, byteLength(content.text));
    else pieces.set(`${offset} ${content.kind}`, CHUNK);
  }
  return pieces;
}

/** Estimates the bytes changed between two states of a device. Deleting a file changes only its directory. */
function changedBytes(before: readonly Extent[], after: readonly Extent[]): number {
  const [old, fresh] = [piecesOf(before), piecesOf(after)];
  return [...fresh].reduce((sum, [name, bytes]) => sum + (old.has(name) ? 0 : Math.ceil(bytes / CHUNK) * CHUNK), 0);
}

function writeStore(store: Place, extents: readonly Extent[], used: number): void {
  const fits = used <= store.device.size;
  if (!fits)
    kernelLog(
      store.world,
      store.machine.name,
      'device-mapper: snapshots: Invalidating snapshot: Unable to allocate exception.',
      3,
    );
  writeContent(store, { kind: 'exceptions', extents: fits ? extents : null, used: Math.min(used, store.device.size) });
}

const lower = ({ world, machine }: Place, name: string) => placeOf(world, machine, name);
const realOf = (place: Place<'origin' | 'snapshot'>) => placeOf(place.world, place.machine, place.device.backing.real);
const storeOf = (place: Place<'snapshot'>) => lower(place, place.device.backing.store);

export const snapshotDrivers: BlockDriverTable = {
  origin: {
    failure: (place, access) => ioFailure(realOf(place), access),
    read: (place, range) => readRange(realOf(place), range),
    refused: (place, range) => ioFailure(realOf(place), 'write') && writeRange(realOf(place), range, []),
    write(place, range, extents) {
      writeRange(realOf(place), range, extents);
      for (const name of place.device.backing.stores) {
        const store = lower(place, name);
        const kept = readContent(store, 'exceptions');
        if (store && kept?.extents)
          writeStore(
            store,
            kept.extents,
            Math.max(kept.used, changedBytes(kept.extents, readRange(realOf(place), WHOLE))),
          );
      }
    },
  },
  snapshot: {
    failure: (place, access) =>
      ioFailure(storeOf(place), access) ??
      ioFailure(realOf(place), 'read') ??
      (readContent(storeOf(place), 'exceptions')?.extents ? undefined : 'EIO'),
    read: (place, range) => within(readContent(storeOf(place), 'exceptions')?.extents ?? [], range),
    write(place, range, extents) {
      const store = storeOf(place);
      const kept = readContent(store, 'exceptions');
      if (!store || !kept?.extents) return;
      const after = overwritten(kept.extents, range, extents);
      writeStore(store, after, kept.used + changedBytes(kept.extents, after));
    },
  },
};
