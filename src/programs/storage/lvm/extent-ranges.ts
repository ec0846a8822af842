/** Operands that name some extents of a PV: `/dev/sdb:0-99`, `/dev/sdb:100+50:200-`. */
import type { Area } from '../../../world/lvm';

/** `end` is the first extent after the range. */
export interface ExtentRange {
  readonly start: number;
  readonly end: number;
}

const RANGES = /(:(\d+(-\d*|\+\d+)?|-\d+))+$/;

function parseRange(text: string): ExtentRange {
  const [first, second] = text.split(/[-+]/);
  const start = Number(first);
  if (second === '') return { start, end: Infinity };
  if (text.includes('+')) return { start, end: start + Number(second) };
  return { start, end: Number(second ?? first) + 1 };
}

/** A path without ranges stands for all extents. */
export function parsePvOperand(operand: string): { path: string; ranges: ExtentRange[] } {
  const match = RANGES.exec(operand);
  if (!match) return { path: operand, ranges: [{ start: 0, end: Infinity }] };
  return { path: operand.slice(0, match.index), ranges: match[0].slice(1).split(':').map(parseRange) };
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
