import { RELEASE } from '../../kernel/release';
import type { Inode } from '../../world/file';
import type { World } from '../../world/world';

/** Most bytes that a world may have as text. */
export const WORLD_BYTES_MAX = 128 * 2 ** 20;
/** Characters of former contents of files that the past may hold: in undo steps, and on the timeline. */
export const PAST_CHARACTERS_MAX = 128 * 2 ** 20;
/** Smaller files are to blame for nothing. */
const LARGE = 2 ** 20;
/** Shorter texts aren't counted: daemons rewrite theirs all the time, and the number of worlds bounds that. */
const SLIGHT = 2 ** 17;

export interface LargeFile {
  readonly machine: string;
  readonly path: string;
  readonly megabytes: number;
}

/** A world that could be written, but not read again. */
export class WorldTooLargeError extends Error {
  constructor(file: LargeFile | null) {
    super(`the world is too large${file ? `: ${file.machine}:${file.path} has ${file.megabytes} MB` : ''}`);
  }
}

/** Throws WorldTooLarge. */
export function serializeWorld(world: World): string {
  try {
    const text = JSON.stringify({ ...world, release: RELEASE });
    // No character takes more than three bytes, which spares most worlds the counting.
    if (text.length * 3 <= WORLD_BYTES_MAX || new Blob([text]).size <= WORLD_BYTES_MAX) return text;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  throw new WorldTooLargeError(largestFile(world));
}

/** The file whose removal would help most. What lies on a disk image counts as that image's. */
export function largestFile(world: World): LargeFile | null {
  let largest: LargeFile | null = null;
  let most = LARGE;
  for (const { name, root, links } of Object.values(world.machines)) {
    const visit = (inode: Inode, path: string): void => {
      if (inode.kind === 'directory')
        for (const [entry, below] of Object.entries(inode.entries)) visit(below, `${path}/${entry}`);
      if (inode.kind !== 'file') return;
      const size = unshared(inode.link === undefined ? inode : links?.[inode.link], undefined, false);
      if (size < most) return;
      most = size;
      largest = { machine: name, path, megabytes: Math.round(size / 2 ** 20) };
    };
    visit(root, '');
  }
  return largest;
}

/**
 * Characters of files that a world keeps alive beside a later one. `inMemory`: a text that has grown shares its beginning
 * with what it was, which it doesn't in a store.
 */
export function bulkBeside(world: World, later: World, inMemory: boolean): number {
  let sum = 0;
  for (const name in world.machines) {
    for (const part of ['root', 'links', 'mounts'] as const)
      sum += unshared(world.machines[name]?.[part], later.machines[name]?.[part], inMemory);
  }
  return sum;
}

/** Whether a later world has much less in its files. */
export function hasShrunk(world: World, later: World): boolean {
  return bulkBeside(world, later, false) - bulkBeside(later, world, false) >= LARGE;
}

function unshared(value: unknown, later: unknown, inMemory: boolean): number {
  if (typeof value === 'string') {
    const hasGrown = inMemory && typeof later === 'string' && later.length > value.length;
    return hasGrown || value.length < SLIGHT ? 0 : value.length;
  }
  if (typeof value !== 'object' || value === later) return 0;
  const [own, other] = [value, later] as (Record<string, unknown> | undefined)[];
  let sum = 0;
  for (const key in own) sum += unshared(own[key], other?.[key], inMemory);
  return sum;
}
