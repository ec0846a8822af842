import type { Area } from '../../../world/lvm';
import { LvmError, unescapeColons } from './session';

/** `end` is the first extent after the range. */
export interface ExtentRange {
  readonly start: number;
  readonly end: number;
}

const RANGE = /^(\d+(-\d*|\+\d+)?|-\d+)$/;
const UNESCAPED_COLON = /(?<!\\):/;

function parseRange(text: string): ExtentRange {
  const [first, second] = text.split(/[-+]/);
  const start = Number(first);
  if (second === '') return { start, end: Infinity };
  if (text.includes('+')) return { start, end: start + Number(second) };
  return { start, end: Number(second ?? first) + 1 };
}

/** The path ends at the first colon that has no backslash, so an iSCSI link in /dev/disk/by-path is cut short. */
export function splitPvOperand(operand: string): { path: string; suffixes: string[] } {
  const [path = '', ...suffixes] = operand.split(UNESCAPED_COLON);
  return { path: unescapeColons(path), suffixes };
}

/** A path without ranges stands for all extents. */
export function parseRanges(suffixes: readonly string[]): ExtentRange[] {
  const wrong = suffixes.findIndex((text) => !RANGE.test(text));
  if (wrong >= 0) throw new LvmError(`Physical extent parsing error at ${suffixes.slice(wrong).join(':')}.`);

  return suffixes.length === 0 ? [{ start: 0, end: Infinity }] : suffixes.map(parseRange);
}

export const startsIn = (area: Area, ranges: readonly ExtentRange[]): boolean =>
  ranges.some(({ start, end }) => start <= area.start && area.start < end);

/** Cuts an area into pieces that each lie wholly inside or wholly outside the ranges. */
export function splitAt(area: Area, ranges: readonly ExtentRange[]): Area[] {
  const end = area.start + area.extents;
  const cuts = ranges.flatMap((range) => [range.start, range.end]).filter((cut) => area.start < cut && cut < end);
  const starts = [area.start, ...new Set(cuts)].sort((a, b) => a - b);
  return starts.map((start, at) => ({ ...area, start, extents: (starts[at + 1] ?? end) - start }));
}

export const partsIn = (area: Area, ranges: readonly ExtentRange[]): Area[] =>
  splitAt(area, ranges).filter((part) => startsIn(part, ranges));
