import type { ArrowView } from '../../../../views/placement/placement-view';
import { type Box, bottomOf, centreOf, curve, middleOf, type Point, rightOf } from '../layout/geometry';

/** An arrow ends this far from a resource. */
const CLEARANCE = 2;
/** The two arrows of an order run side by side. */
const LANES: Record<ArrowView['kind'], number> = { with: 0, apart: 0, start: -7, stop: 7 };

export interface ArrowRoute {
  readonly points: readonly Point[];
  /** Where its name stands, seen from its middle. */
  readonly side: 'above' | 'below' | 'left' | 'right';
}

/** Straight between two resources on one node, and otherwise from side to side. */
export function arrowRoute(kind: ArrowView['kind'], from: Box, to: Box): ArrowRoute {
  const lane = LANES[kind];

  if (from.left === to.left) {
    // A single arrow leaves the middle to its name.
    const x = lane === 0 ? from.left + from.width / 4 : centreOf(from) + lane;
    const isDown = from.top < to.top;
    const start: Point = [x, isDown ? bottomOf(from) + CLEARANCE : from.top - CLEARANCE];
    const end: Point = [x, isDown ? to.top - CLEARANCE : bottomOf(to) + CLEARANCE];
    return { points: [start, end], side: lane < 0 ? 'left' : 'right' };
  }

  const isRightwards = from.left < to.left;
  const start: Point = [isRightwards ? rightOf(from) + CLEARANCE : from.left - CLEARANCE, middleOf(from) + lane];
  const end: Point = [isRightwards ? to.left - CLEARANCE : rightOf(to) + CLEARANCE, middleOf(to) + lane];
  const middle = (start[0] + end[0]) / 2;
  const points = curve(start, [middle, start[1]], [middle, end[1]], end);
  if (from.top !== to.top) return { points, side: 'right' };

  return { points, side: lane > 0 ? 'below' : 'above' };
}
