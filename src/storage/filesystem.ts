import type { Directory } from '../world/file';
import type { Filesystem, Space } from '../world/filesystem';
import type { ContentOf } from '../world/medium';

const MIB = 2 ** 20;
export const BLOCK = 4096;

export function emptyDirectory(mode: number, mtime: number): Directory {
  return { kind: 'directory', entries: {}, mode, uid: 0, gid: 0, mtime };
}

/** Returns an empty file system as mkfs creates it. `time` is in Unix ms. */
export function blankFilesystem(
  layout: Pick<Filesystem, 'signature' | 'size' | 'space' | 'superblock' | 'options'>,
  time: number,
): ContentOf<'filesystem'> {
  const root = emptyDirectory(0o755, time);
  if (layout.signature.type.startsWith('ext')) root.entries['lost+found'] = emptyDirectory(0o700, time);
  return { kind: 'filesystem', ...layout, tree: { root }, generation: 0, writers: [] };
}

/**
 * Computes the space of a new XFS file system. The log is excluded from the size, and metadata reservations count as
 * used.
 */
export function xfsSpace(bytes: number, log = Math.max(10 * MIB, Math.floor(bytes / 2048 / BLOCK) * BLOCK)): Space {
  const size = Math.floor((bytes - log) / BLOCK) * BLOCK;
  const used = Math.ceil((25 * MIB + size * 0.0071) / BLOCK) * BLOCK;
  return { size, used, reserved: 0, inodes: Math.floor(size / 2048) };
}
