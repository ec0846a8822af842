import type { Millis } from '../../../world/time';

export interface Range {
  readonly from: Millis;
  readonly to: Millis;
}

/** The shortest time span that can be zoomed to. */
const SPAN_MIN = 2_000;

/** Zooms by `factor` around a point in time, staying within `whole`. Returns null when fully zoomed out. */
export function zoomRange(range: Range, whole: Range, factor: number, around: Millis): Range | null {
  const span = Math.max(SPAN_MIN, (range.to - range.from) * factor);
  if (span >= whole.to - whole.from) return null;
  const share = Math.min(1, Math.max(0, (around - range.from) / (range.to - range.from)));
  return clampRange({ from: around - span * share, to: around + span * (1 - share) }, whole);
}

/** Shifts a range so that it lies within `whole`. */
export function clampRange({ from, to }: Range, whole: Range): Range {
  const shift = Math.max(whole.from - from, 0) + Math.min(whole.to - to, 0);
  return { from: from + shift, to: to + shift };
}
