import { refuse } from '../../../kit/errors';
import { type Found, MIB } from '../device';

export const SUPERBLOCK_AT = 65536;
const GROUP_MIB = 256;

/** A type, not an interface, so that it counts as a record of values. Places are blocks. */
export type Superblock = {
  lockproto: string;
  locktable: string;
  journals: number;
  /** `BLOCK:MIB` of each, with blanks between them. */
  journalPlaces: string;
  format: number;
  blockSize: number;
  master: number;
  root: number;
  /** How many journals mkfs made: the inodes of the two directories are numbered behind theirs. */
  firstJournals: number;
  /** A later mkfs was interrupted: all is overwritten but this superblock. */
  unfinished?: 1;
};

/** Only mkfs.gfs2 makes a GFS2, and it writes every field. */
export const superblockOf = (found: Found) => found.superblock as Superblock;

export function journalsOf({ journalPlaces }: Superblock): { block: number; mib: number }[] {
  return journalPlaces.split(' ').map((place) => {
    const [block = 0, mib = 0] = place.split(':').map(Number);
    return { block, mib };
  });
}

/** Blocks of a file with its inode and its indirect blocks. */
export function fileBlocks(mib: number, blockSize: number): number {
  const data = (mib * MIB) / blockSize;
  return 1 + data + (data > (blockSize - 232) / 8 ? Math.ceil(data / ((blockSize - 24) / 8)) : 0);
}

/** A resource group begins with its bitmap: two bits for each block. */
export const bitmapBlocks = (blocks: number, blockSize: number): number =>
  1 + Math.max(0, Math.ceil((blocks / 4 - (blockSize - 128)) / (blockSize - 24)));

/** Resource groups of one size for the blocks from `start` to the device's end. Each has a multiple of four data blocks. */
export function planGroups(start: number, blocks: number, blockSize: number, mib = GROUP_MIB) {
  const available = blocks - start - 1;
  const count = Math.ceil((available * blockSize) / (mib * MIB));
  const length = Math.floor(available / count);
  const bitmap = bitmapBlocks(length, blockSize);
  const spare = (length - bitmap) % 4;
  return { count, bitmap, data: count * (length - bitmap - spare), end: blocks - 1 - spare };
}

export function checkProtocol(protocol: string, status: number): void {
  if (protocol !== 'lock_dlm' && protocol !== 'lock_nolock') refuse(`Invalid lock protocol: ${protocol}`, status);
}

export function checkTable(table: string, status: number): void {
  const [cluster = '', name, more] = table.split(':');
  const odd = /[^\w:-]/u.exec(table)?.[0];
  const fault = [
    odd && `invalid character '${odd}'`,
    name === undefined && 'missing colon',
    cluster === '' && 'cluster name is missing',
    cluster.length > 32 && 'cluster name is too long',
    more !== undefined && 'contains more than one colon',
    name === '' && 'file system name is missing',
    name && name.length > 30 && 'file system name is too long',
  ].find(Boolean);
  if (fault) refuse(`Invalid lock table: ${fault}`, status);
}
