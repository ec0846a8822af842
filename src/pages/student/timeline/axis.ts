import type { Millis } from '../../../world/time';

export interface Range {
  readonly from: Millis;
  readonly to: Millis;
}

/** The shortest time that fills the lanes. */
const SPAN_MIN = 2_000;

/** Zooms by a factor around a moment, within the whole; null: all of it. */
export function zoomed(range: Range, whole: Range, factor: number, around: Millis): Range | null {
  const span = Math.max(SPAN_MIN, (range.to - range.from) * factor);
  if (span >= whole.to - whole.from) return null;
  const share = Math.min(1, Math.max(0, (around - range.from) / (range.to - range.from)));
  return within({ from: around - span * share, to: around + span * (1 - share) }, whole);
}

/** Moves a range as far as the whole allows. */
export function within({ from, to }: Range, whole: Range): Range {
  const shift = Math.max(whole.from - from, 0) + Math.min(whole.to - to, 0);
  return { from: from + shift, to: to + shift };
}
