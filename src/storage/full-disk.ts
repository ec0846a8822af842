/** Writes of daemons and servers, which no command's transaction checks against the free space. */

import { byteLength } from '../machine/bytes';
import { FileError, parentPath, peekInode, volumeAt, type WriteOptions, writeFile } from '../machine/files';
import type { RegularFile } from '../world/file';
import type { Machine } from '../world/machine';
import { BLOCK } from './filesystem';
import { heldBytes, spaceLeft } from './space';

const blocksOf = (bytes: number) => Math.ceil(bytes / BLOCK);

/** The system disk is measured only after something large has been put on it. */
const canFillUp = (machine: Machine, path: string) => machine.crowded || volumeAt(machine, parentPath(path));

/** Whether a text fits into the blocks that its file has already, and those that are free. */
export function hasRoom(machine: Machine, path: string, text: string, append = false): boolean {
  if (!canFillUp(machine, path)) return true;

  const file = peekInode(machine, path);
  const held = file?.kind === 'file' ? heldBytes(file) : 0;
  const needed = blocksOf((append ? held : 0) + byteLength(text)) - blocksOf(held);
  return needed <= 0 || needed * BLOCK <= (spaceLeft(machine, path) ?? Number.POSITIVE_INFINITY);
}

/** Like `writeFile`, but throws ENOSPC on a full disk. */
export function writeOrFail(machine: Machine, path: string, text: string, options: WriteOptions): RegularFile {
  if (!hasRoom(machine, path, text, options.append)) throw new FileError('ENOSPC', path);
  return writeFile(machine, path, text, options);
}

/** Like `writeFile`, but on a full disk the file is only opened and the text is lost, as a log's lines are. */
export function writeOrDrop(machine: Machine, path: string, text: string, options: WriteOptions): RegularFile {
  return writeFile(machine, path, hasRoom(machine, path, text, options.append) ? text : '', options);
}
