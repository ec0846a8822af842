import { peek, plain, withoutDrafts } from '../kernel/plain';
import { byteLength, sliceBytes } from '../machine/bytes';
import { lookup, peekInode, volumeAt } from '../machine/files';
import type { Machine } from '../world/machine';
import type { Extent } from '../world/medium';

/** A byte range from `start` (inclusive) to `end` (exclusive). */
export interface Range {
  readonly start: number;
  readonly end: number;
}

export const WHOLE: Range = { start: 0, end: Number.POSITIVE_INFINITY };

/** Returns the extents that start within a range. Extents of raw bytes are clipped to the range. */
export function within(extents: readonly Extent[], { start, end }: Range): Extent[] {
  return extents.flatMap((extent): Extent[] => {
    const { offset, content } = extent;
    if (content.kind !== 'bytes') return offset >= start && offset < end ? [extent] : [];
    const from = Math.max(start, offset);
    const to = Math.min(end, offset + byteLength(content.text));
    if (from >= to) return [];
    return [{ offset: from, content: { kind: 'bytes', text: sliceBytes(content.text, from - offset, to - offset) } }];
  });
}

export function shifted(extents: readonly Extent[], by: number): Extent[] {
  return extents.map(({ offset, content }) => ({ offset: offset + by, content }));
}

/** Returns the extents of a device after a range has been overwritten with `written`. */
export function overwritten(extents: readonly Extent[], range: Range, written: readonly Extent[]): Extent[] {
  return [
    ...within(extents, { ...WHOLE, end: range.start }),
    ...written,
    ...within(extents, { ...WHOLE, start: range.end }),
  ];
}

/** Returns the extents of a disk image file, or undefined if the file does not exist. */
export function readMedium(machine: Machine, path: string): readonly Extent[] | undefined {
  const file = peekInode(machine, path);
  return file?.kind === 'file' ? (plain(peek(file, 'extents')) ?? []) : undefined;
}

/** Overwrites a range of a disk image file. `machine` must be a mutable draft. */
export function writeMedium(machine: Machine, path: string, range: Range, written: readonly Extent[]): void {
  const file = lookup(machine, path);
  if (file?.kind !== 'file') return;
  // Freezing the list saves the transaction from searching it for drafts when it commits.
  file.extents = Object.freeze(overwritten(readMedium(machine, path) ?? [], range, withoutDrafts(written)));
  // A guest that synced this disk relies on the data being durable, so the machine holding the image must write it
  // through.
  const volume = volumeAt(machine, path);
  if (volume?.disk || volume?.nfs) Object.assign(volume, { dirty: true, synchronous: true });
}
