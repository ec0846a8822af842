import { entryOf } from '../../kernel/records';
import { RELEASE } from '../../kernel/release';
import type { Inode } from '../../world/file';
import type { World } from '../../world/world';

/** Size limit of a serialized world. */
export const WORLD_BYTES_MAX = 128 * 2 ** 20;
/** Limit on old file contents kept alive by undo steps, and separately by the timeline. */
export const PAST_CHARACTERS_MAX = 128 * 2 ** 20;
/** Files below this size are never named as the reason for an oversized world. */
const LARGE_FILE = 2 ** 20;
/**
 * Shorter strings aren't counted. Daemons rewrite small files constantly, and the limit on worlds already bounds those.
 */
const COUNTED_LENGTH_MIN = 2 ** 17;

export interface LargeFile {
  readonly machine: string;
  readonly path: string;
  readonly megabytes: number;
}

/** The world is larger than the limit for reading it back. */
export class WorldTooLargeError extends Error {
  constructor(file: LargeFile | null) {
    super(`the world is too large${file ? `: ${file.machine}:${file.path} has ${file.megabytes} MB` : ''}`);
  }
}

/** Throws WorldTooLarge. */
export function serializeWorld(world: World): string {
  try {
    const text = JSON.stringify({ ...world, release: RELEASE });
    // A UTF-16 unit takes at most three bytes, so most worlds needn't be measured.
    if (text.length * 3 <= WORLD_BYTES_MAX || new Blob([text]).size <= WORLD_BYTES_MAX) return text;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  throw new WorldTooLargeError(largestFile(world));
}

/** The largest file on any machine. Data inside a disk image counts towards the image file. */
export function largestFile(world: World): LargeFile | null {
  let largest: LargeFile | null = null;
  let largestSize = LARGE_FILE;
  for (const { name, root, links } of Object.values(world.machines)) {
    const visit = (inode: Inode, path: string): void => {
      if (inode.kind === 'directory')
        for (const [entry, child] of Object.entries(inode.entries)) visit(child, `${path}/${entry}`);
      if (inode.kind !== 'file') return;
      const size = unshared(inode.link === undefined ? inode : entryOf(links, inode.link), undefined, false);
      if (size < largestSize) return;
      largestSize = size;
      largest = { machine: name, path, megabytes: Math.round(size / 2 ** 20) };
    };
    visit(root, '');
  }
  return largest;
}

/**
 * Characters of file content that `world` holds and `later` doesn't share. With `inMemory`, a string that has grown
 * counts as shared: JavaScript engines share its prefix, while a store copies it.
 */
export function unsharedSize(world: World, later: World, inMemory: boolean): number {
  let sum = 0;
  for (const name in world.machines) {
    for (const part of ['root', 'links', 'mounts'] as const)
      sum += unshared(entryOf(world.machines, name)?.[part], entryOf(later.machines, name)?.[part], inMemory);
  }
  return sum;
}

/** Whether `later` holds substantially less file content. */
export function hasShrunk(world: World, later: World): boolean {
  return unsharedSize(world, later, false) - unsharedSize(later, world, false) >= LARGE_FILE;
}

function unshared(value: unknown, later: unknown, inMemory: boolean): number {
  if (typeof value === 'string') {
    const hasGrown = inMemory && typeof later === 'string' && later.length > value.length;
    return hasGrown || value.length < COUNTED_LENGTH_MIN ? 0 : value.length;
  }
  if (typeof value !== 'object' || value === later) return 0;
  const [own, other] = [value, later] as (Record<string, unknown> | undefined)[];
  let sum = 0;
  for (const key in own) sum += unshared(entryOf(own, key), entryOf(other, key), inMemory);
  return sum;
}
