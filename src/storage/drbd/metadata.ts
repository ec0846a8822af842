import { randomHex } from '../../kernel/random';
import type { DrbdMetadata } from '../../world/drbd';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';

export const KIB = 1024;
/** The generation UUID of a DRBD replica that has never held data. */
export const JUST_CREATED = '0000000000000004';
const NO_UUID = '0'.repeat(16);
export const ACTIVITY_LOG_KIB = 32;
const SUPERBLOCK_KIB = 4;
const HISTORY_LENGTH = 32;

/**
 * Computes the layout of a DRBD backing device. Internal metadata lies at its end: a bitmap with one bit per 4 KiB, the
 * activity log and the superblock.
 */
export function layoutOf(device: BlockDevice, metaDevice = device.name) {
  const whole = Math.floor(device.size / (4 * KIB)) * 4;
  const bitmap = Math.ceil(whole / 2 ** 17) * 4;
  if (metaDevice !== device.name) return { bitmap, room: whole, metaOffset: 0 };
  return {
    bitmap,
    room: whole - bitmap - ACTIVITY_LOG_KIB - SUPERBLOCK_KIB,
    metaOffset: (whole - SUPERBLOCK_KIB) * KIB,
  };
}

/** Starts a new data generation, unless the replica has already diverged from its peer. */
export function startGeneration(world: World, meta: DrbdMetadata): void {
  if (meta.base) return;
  meta.base = { uuid: meta.current, time: world.now };
  meta.current = randomHex(world, 16).toUpperCase();
}

const ancestors = ({ base, history }: DrbdMetadata) =>
  [...(base ? [base.uuid] : []), ...history].filter((uuid) => uuid !== JUST_CREATED);

/** Moves the bitmap UUID into the history, so that `startGeneration` can start another data generation. */
export function closeGeneration(meta: DrbdMetadata): void {
  meta.history = ancestors(meta).slice(0, HISTORY_LENGTH);
  delete meta.base;
}

/** Updates the metadata of both replicas after a resync, so that both are UpToDate in the source's generation. */
export function markSynchronized(source: DrbdMetadata, target: DrbdMetadata): void {
  const history = ancestors(source).slice(0, HISTORY_LENGTH);
  for (const meta of [source, target]) {
    Object.assign(meta, { current: source.current, history: [...history], state: 'UpToDate', outOfSync: 0 });
    delete meta.base;
  }
}

/** Compares two replicas by their generation UUIDs. `split` means that both have changed since a common generation. */
export function compareGenerations(
  own: DrbdMetadata,
  other: DrbdMetadata,
): 'same' | 'newer' | 'older' | 'split' | 'unrelated' {
  const [ownLine, otherLine] = [own, other].map((meta) => [meta.current, ...ancestors(meta)]) as [string[], string[]];
  const isBlank = own.current === JUST_CREATED || other.current === JUST_CREATED;
  if (!isBlank && !ownLine.some((uuid) => otherLine.includes(uuid))) return 'unrelated';
  if (own.state === 'Inconsistent') return other.state === 'Inconsistent' ? 'same' : 'older';
  if (other.state === 'Inconsistent') return 'newer';
  if (own.current === other.current) return 'same';
  return ownLine.includes(other.current) ? 'newer' : otherLine.includes(own.current) ? 'older' : 'split';
}

/**
 * Formats the current UUID, the bitmap UUID and two history UUIDs, as the kernel log and `drbdadm get-gi` show them.
 */
export function showGenerations({ current, base, history }: DrbdMetadata): string {
  return [current, base?.uuid, history[0], history[1]].map((uuid) => uuid ?? NO_UUID).join(':');
}
