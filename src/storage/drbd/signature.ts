import { md5 } from '../../machine/md5';
import type { Signature } from '../../world/medium';
import { type Place, readContent, readSignature, writeContent } from '../io';
import { layoutOf } from './metadata';
import { isDrbd9 } from './states';

/** The position of the magic number in the metadata's superblock. */
const MAGIC_OFFSET = 0x3c;

export interface MirrorMark {
  readonly signature: Signature;
  /** The byte offsets of the superblock and of its magic number. */
  readonly start: number;
  readonly offset: number;
}

/** Finds DRBD's internal metadata, which lies at the end of a device, beside whatever the device begins with. */
export function mirrorMarkOf(place: Place | undefined): MirrorMark | undefined {
  const start = place ? layoutOf(place.device).metaOffset : 0;
  if (!place || start <= 0 || !readContent(place, 'drbd', start)) return undefined;

  // On a partitioned disk, the last partition may end where the disk does.
  const { partitions = [] } = readContent(place, 'partitions') ?? {};
  if (partitions.some((partition) => partition.start + partition.size > start)) return undefined;

  // The real identifier is random. Drawing one would change every later UUID of a replayed result.
  const { machine, device } = place;
  const uuid = md5(`${machine.name} ${device.mapping ?? device.name}`).slice(0, 16);
  const signature = { type: 'drbd', uuid, version: isDrbd9(machine) ? 'v09' : 'v08' };
  return { signature, start, offset: start + MAGIC_OFFSET };
}

/** What blkid, udev and mount find on a device. DRBD's metadata hides the data that it mirrors. */
export const visibleSignature = (place: Place | undefined): Signature | undefined =>
  mirrorMarkOf(place)?.signature ?? readSignature(place);

export function wipeMirrorMark(place: Place | undefined): void {
  const mark = mirrorMarkOf(place);
  if (mark) writeContent(place, null, mark.start);
}
