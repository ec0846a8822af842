import { entryOf } from '../kernel/records';
import { byteLength, joinAll, sliceBytes } from '../machine/bytes';
import type { Content, Extent } from '../world/medium';
import { type IoFailure, type Place, readRange, writeRange } from './io';
import type { Range } from './medium';

/** The magic string of each on-disk structure and its offset. A hex dump shows nothing else of these structures. */
const MAGIC_STRINGS: Readonly<Record<string, readonly [offset: number, text: string]>> = {
  xfs: [0, 'XFSB'],
  LVM2_member: [512, 'LABELONE'],
  gpt: [512, 'EFI PART'],
  swap: [4086, 'SWAPSPACE2'],
  sbd: [0, 'SBD_SBD_'],
};
const MAGIC_END = 4096;

/**
 * Limit on the raw bytes stored for a disk. Non-zero bytes are kept in memory, so the disk reports full before memory
 * runs out.
 */
export const KEPT_MAX = 8 * 2 ** 20;

function magicOf(content: Content): readonly [number, string] {
  if (content.kind === 'bytes') return [0, content.text];
  return (
    entryOf(
      MAGIC_STRINGS,
      'signature' in content ? content.signature.type : content.kind === 'partitions' ? content.scheme : content.kind,
    ) ?? [0, '']
  );
}

/** Reads a range of a device as raw bytes. Partition tables and file systems show only their magic strings. */
export function readBytes(place: Place, range: Range): string {
  return asBytes(readRange(place, { ...range, start: Math.max(0, range.start - MAGIC_END) }), range);
}

export function asBytes(extents: readonly Extent[], { start, end }: Range): string {
  const parts: string[] = [];
  let at = start;
  for (const { offset, content } of extents) {
    const [shift, text] = magicOf(content);
    const begin = offset + shift;
    const [from, to] = [Math.max(at, begin), Math.min(end, begin + byteLength(text))];
    if (from >= to) continue;
    parts.push('\0'.repeat(from - at), sliceBytes(text, from - begin, to - begin));
    at = to;
  }
  return joinAll([...parts, '\0'.repeat(end - at)]);
}

/** Converts raw bytes to extents. Data that is all zeros is not stored. */
export function bytesAt(offset: number, text: string): Extent[] {
  return /[^\0]/.test(text) ? [{ offset, content: { kind: 'bytes', text } }] : [];
}

/**
 * Writes directly to a block device. A file system that is overwritten anywhere after its superblock is marked as
 * corrupt.
 */
export function writeRaw(place: Place, range: Range, extents: readonly Extent[]): IoFailure | undefined {
  const failure = writeRange(place, range, extents);
  if (failure) return failure;
  for (const { offset, content } of readRange(place, { start: 0, end: range.start })) {
    if (content.kind !== 'filesystem' || offset + content.size <= range.start || content.damage) continue;
    writeRange(place, { start: offset, end: offset + 1 }, [
      { offset, content: { ...content, damage: { orphans: [] } } },
    ]);
  }
  return undefined;
}
