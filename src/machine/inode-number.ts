import type { Inode } from '../world/file';

/** A stable number that looks like an inode's: a hash of the path, the same for all names of a file. */
export function inodeNumber(name: string, inode?: Inode): number {
  const path = inode?.kind === 'file' && inode.link !== undefined ? `link ${inode.link}` : name;
  let hash = 2166136261;
  for (let i = 0; i < path.length; i++) hash = Math.imul(hash ^ path.charCodeAt(i), 16777619);
  return 131072 + ((hash >>> 0) % 16777216);
}
