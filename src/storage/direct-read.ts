import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { pathInVolume, walk } from '../machine/walk';
import type { Inode } from '../world/file';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { placeOf, readContent } from './io';
import { hasClashed, withDiskData } from './two-writers';

/** What a read past the cache finds in a file, if another machine may have written to its blocks. */
export function overwrittenContent(world: World, machine: Machine, path: string): string | undefined {
  const at = walk(machine, path, { look: true });
  if (typeof at === 'string' || !at.on.volume?.disk) return undefined;

  const { volume, graft } = at.on;
  const found = readContent(placeOf(world, machine, graft?.volume ?? ''), 'filesystem');
  if (!found || !hasClashed(found, volume.id)) return undefined;

  let inode: Inode | undefined = withDiskData(found, volume.id, plain(volume)).root;
  for (const name of pathInVolume(at).split('/').slice(1))
    inode = inode?.kind === 'directory' ? entryOf(inode.entries, name) : undefined;

  return inode?.kind === 'file' && inode.link === undefined ? inode.content : undefined;
}
