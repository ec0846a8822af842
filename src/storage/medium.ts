import { peek, plain, withoutDrafts } from '../kernel/plain';
import { byteLength, sliceBytes } from '../machine/bytes';
import { look, lookup, volumeAt } from '../machine/files';
import type { Machine } from '../world/machine';
import type { Extent } from '../world/medium';

/** The bytes from `start` up to, and without, `end`. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

export const WHOLE: Range = { start: 0, end: Number.POSITIVE_INFINITY };

/** What begins within a range, and of raw bytes the part that lies in it. */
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

/** Extents after a range was written again. */
export function overwritten(extents: readonly Extent[], range: Range, written: readonly Extent[]): Extent[] {
  return [
    ...within(extents, { ...WHOLE, end: range.start }),
    ...written,
    ...within(extents, { ...WHOLE, start: range.end }),
  ];
}

/** What lies in an image file; undefined where there is no such file. */
export function readMedium(machine: Machine, path: string): readonly Extent[] | undefined {
  const file = look(machine, path);
  return file?.kind === 'file' ? (plain(peek(file, 'extents')) ?? []) : undefined;
}

/** Writes a range of an image file again, on a draft. */
export function writeMedium(machine: Machine, path: string, range: Range, written: readonly Extent[]): void {
  const file = lookup(machine, path);
  if (file?.kind !== 'file') return;
  // Frozen, the list isn't searched for drafts at the transaction's end.
  file.extents = Object.freeze(overwritten(readMedium(machine, path) ?? [], range, withoutDrafts(written)));
  // Who has synced to this disk relies on it: it mustn't wait in the cache of the machine that holds the image.
  const volume = volumeAt(machine, path);
  if (volume?.disk || volume?.nfs) Object.assign(volume, { dirty: true, synchronous: true });
}
