import { scaleUtc } from 'd3-scale';
import type { Millis } from '../../../world/time';
import type { Track } from '../lanes/bar-labels';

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

/** `epoch` is the Unix time, in ms, at which simulated time began. */
export function axisOf(shown: Range, left: number, right: number, epoch: number): Axis {
  const scale = scaleUtc([epoch + shown.from, epoch + shown.to], [left, right]);
  const clamped = scale.copy().clamp(true);
  return {
    shown,
    left,
    right,
    x: (time) => scale(epoch + time),
    clampedX: (time) => clamped(epoch + time),
    timeAt: (x) => scale.invert(x).getTime() - epoch,
    ticks(most) {
      // d3 may give twice as many as it is asked for.
      let dates = scale.ticks(most);
      for (let count = most; dates.length > most && count > 1; count--) dates = scale.ticks(count - 1);
      return dates.flatMap((date) => (date.getTime() % 1000 === 0 ? date.getTime() - epoch : []));
    },
  };
}

export const trackOf = ({ left, right, clampedX }: Axis): Track => ({ left, right, x: clampedX });
