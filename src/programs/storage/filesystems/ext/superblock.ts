import { entryOf } from '../../../../kernel/records';
import { BLOCK } from '../../../../storage/filesystem';
import { footprintOf } from '../../../../storage/space';
import { type Found, type Layout, MIB } from '../device';

export const INODE_SIZE = 256;
/** lost+found's: those before it are the file system's own. */
export const FIRST_INODE = 11;

const FEATURES: Readonly<Record<string, string>> = {
  ext2: 'ext_attr resize_inode dir_index filetype sparse_super large_file',
  ext3: 'ext_attr resize_inode dir_index filetype sparse_super large_file',
  ext4: 'ext_attr resize_inode dir_index filetype extent 64bit flex_bg sparse_super large_file huge_file dir_nlink extra_isize metadata_csum',
};
export const isExtType = (type: string): boolean => Object.hasOwn(FEATURES, type);

/** Sizes are blocks. A type, not an interface, so that it counts as a record of values. */
export type Superblock = {
  /** Besides the journal. */
  features: string;
  blockSize: number;
  blocks: number;
  inodesPerGroup: number;
  journal: number;
  /** Blocks after each superblock copy: the group descriptors, and a reserve for a thousand times as many groups. */
  descriptors: number;
  /** For root alone. */
  reserved: number;
  /** Unix ms. */
  created: number;
  checked: number;
  /** The generation of the files that was checked last. */
  checkedGeneration: number;
  maxMounts: number;
  /** Seconds. */
  interval: number;
  errors: number;
};

type Shape = Pick<Superblock, 'blockSize' | 'blocks' | 'features'>;

export const firstBlock = ({ blockSize }: Shape): number => (blockSize === 1024 ? 1 : 0);
export const groupsOf = (shape: Shape): number => Math.ceil((shape.blocks - firstBlock(shape)) / (8 * shape.blockSize));
export const descriptorBlocks = (shape: Shape): number =>
  Math.ceil((groupsOf(shape) * (shape.features.includes('64bit') ? 64 : 32)) / shape.blockSize);
export const inodesOf = (superblock: Superblock): number => groupsOf(superblock) * superblock.inodesPerGroup;
export const tableBlocks = ({ inodesPerGroup, blockSize }: Superblock): number =>
  Math.ceil((inodesPerGroup * INODE_SIZE) / blockSize);

/** Copies of the superblock lie in the groups whose numbers are powers of 3, 5 and 7. */
export function backupsOf(shape: Shape): number[] {
  const groups = new Set<number>();
  for (const base of [3, 5, 7]) for (let group = 1; group < groupsOf(shape); group *= base) groups.add(group);
  return [...groups].sort((a, b) => a - b).map((group) => group * 8 * shape.blockSize + firstBlock(shape));
}

export function overheadOf(superblock: Superblock): number {
  const copies = (1 + backupsOf(superblock).length) * (1 + superblock.descriptors);
  return firstBlock(superblock) + copies + groupsOf(superblock) * (2 + tableBlocks(superblock)) + superblock.journal;
}

/** Thousands of blocks: below a size of the file system, that of its journal. */
const JOURNALS = [
  [2, 0],
  [32, 1],
  [256, 4],
  [512, 8],
  [4096, 16],
  [8192, 32],
  [16384, 64],
  [32768, 128],
] as const;

interface Wishes {
  readonly blockSize?: number | undefined;
  readonly inodes?: number | undefined;
  readonly percent?: number | undefined;
}

/** What mke2fs makes of a size. */
export function plan(type: string, bytes: number, time: number, wishes: Wishes = {}): Superblock {
  const isSmall = bytes < 512 * MIB;
  const {
    blockSize = isSmall ? 1024 : BLOCK,
    inodes = bytes / (bytes < 3 * MIB ? 8192 : isSmall ? 4096 : 16384),
    percent = 5,
  } = wishes;
  const blocks = Math.floor((bytes - (bytes % BLOCK)) / blockSize);
  const shape = { features: entryOf(FEATURES, type) ?? '', blockSize, blocks };
  const perBlock = blockSize / INODE_SIZE;
  const superblock = {
    ...shape,
    inodesPerGroup: Math.max(16, (Math.ceil(Math.floor(inodes) / groupsOf(shape) / perBlock) * perBlock) & ~7),
    journal: type === 'ext2' ? 0 : 1024 * (JOURNALS.find(([limit]) => blocks < limit * 1024)?.[1] ?? 256),
    descriptors: Math.min(
      descriptorBlocks(shape) + blockSize / 4,
      descriptorBlocks({ ...shape, blocks: Math.min(2 ** 32, blocks * 1024) }),
    ),
    reserved: Math.floor((blocks * percent) / 100),
    created: time,
    checked: time,
    checkedGeneration: 0,
    maxMounts: -1,
    interval: 0,
    errors: 1,
  };
  const whole = usableBlocks(superblock, blocks);
  return whole < blocks - 1 ? plan(type, whole * blockSize, time, { blockSize, inodes, percent }) : superblock;
}

/** A last group that would hold little more than its own tables is left out. */
export function usableBlocks(superblock: Superblock, blocks: number): number {
  const rest = (blocks - firstBlock(superblock)) % (8 * superblock.blockSize);
  return blocks > 8 * superblock.blockSize && rest < tableBlocks(superblock) + 52 ? blocks - rest : blocks;
}

/** A file system that came with an image has the usual one. */
export const superblockOf = ({ signature, size, tree, superblock }: Found): Superblock => ({
  ...plan(signature.type, size, tree.root.mtime),
  ...superblock,
});

/** The root directory, lost+found and the inode for growing. */
const ownBlocks = ({ blockSize }: Shape) => 2 + Math.min(12, 16384 / blockSize);

export function layoutOf(superblock: Superblock): Layout {
  const { blocks, blockSize, reserved, features } = superblock;
  const forExtents = features.includes('extent') ? Math.min(4096, Math.floor(blocks / 50)) : 0;
  const space = {
    size: (blocks - overheadOf(superblock)) * blockSize,
    used: ownBlocks(superblock) * blockSize,
    reserved: (reserved + forExtents) * blockSize,
    inodes: inodesOf(superblock),
  };
  return { size: blocks * blockSize, space, superblock };
}

export function usedOf(found: Found, superblock = superblockOf(found)): { blocks: number; inodes: number } {
  const { bytes, inodes } = footprintOf(found.tree);
  return {
    blocks: overheadOf(superblock) + ownBlocks(superblock) + Math.ceil(bytes / superblock.blockSize),
    inodes: FIRST_INODE - 2 + inodes,
  };
}
