import type { Millis } from '../../../world/time';

export interface Range {
  readonly from: Millis;
  readonly to: Millis;
}

/** The mapping between the shown range of simulated time and the pixels from `left` to `right`. */
export interface Axis {
  readonly shown: Range;
  readonly left: number;
  readonly right: number;
  x(time: Millis): number;
  /** Like `x`, but a time outside the shown range gives the nearer edge. */
  clampedX(time: Millis): number;
  timeAt(x: number): Millis;
  /** At most `most` round times of day, in whole seconds. */
  ticks(most: number): Millis[];
}

const DAY_MS = 86_400_000;
const TICK_STEPS_MS = [1, 5, 15, 30, 60, 300, 900, 1_800, 3_600, 10_800, 21_600, 43_200].map(
  (seconds) => seconds * 1000,
);

/** `epoch` is the Unix time, in ms, at which simulated time began. */
export function axisOf(shown: Range, left: number, right: number, epoch: number): Axis {
  const span = shown.to - shown.from;
  const x = (time: Millis) => left + (right - left) * (span === 0 ? 0.5 : (time - shown.from) / span);

  return {
    shown,
    left,
    right,
    x,
    clampedX: (time) => x(Math.min(Math.max(time, shown.from), shown.to)),
    timeAt: (pixel) => Math.floor(shown.from + (span * (pixel - left)) / (right - left || 1)),
    ticks(most) {
      const firstOf = (step: Millis) => Math.ceil((epoch + shown.from) / step) * step - epoch;
      const countOf = (step: Millis) => Math.floor((shown.to - firstOf(step)) / step) + 1;
      const days = Math.floor(span / DAY_MS / Math.floor(most)) + 1;
      const step = TICK_STEPS_MS.find((each) => countOf(each) <= most) ?? days * DAY_MS;

      return Array.from({ length: countOf(step) }, (_, at) => firstOf(step) + at * step);
    },
  };
}
