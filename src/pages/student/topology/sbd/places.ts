/** Where SBD's parts go in the ordinary room. */
import type { Unit } from '../layout/arrangement';
import { type Box, bottomOf, clamp, middleOf, type Point, rightOf } from '../layout/geometry';
import type { Layout } from '../layout/layout';
import { diskRoute } from '../layout/routes';

const RING = { min: 22, max: 32 } as const;
const LANE = { first: 3, pitch: 6, count: 3 } as const;
const LID = 18;

/**
 * A watchdog is on a lower corner of its machine. That is the left one in a column, where the wire to the disk leaves,
 * and below a stack, whose spare plugs are on the right.
 */
export function watchdogPlace({ isRow }: Layout, { box }: Unit, hasStack = false): { centre: Point; size: number } {
  const size = clamp(box.height, RING.min, RING.max);
  const y = Math.max(middleOf(box), bottomOf(box) - size / 2 - 4);
  const x = hasStack ? box.left + 12 : rightOf(box) - 12;
  return { centre: isRow ? [x, bottomOf(box) + 8] : [Math.max(size / 2, box.left - size / 4), y], size };
}

/** In a column each node has a lane of its own, so that a lost wire doesn't hide behind a sound one. */
export function slotRoute(layout: Layout, unit: Unit, disk: Box, rank: number): Point[] {
  if (layout.isRow || layout.stores.length > 1) return diskRoute(layout, unit, { ...disk, top: disk.top - 5 }, true);

  const lane = rank % LANE.count;
  const x = LANE.first + LANE.pitch * lane;
  const y = middleOf(disk) + 10 * (1 - lane);
  const [, start] = watchdogPlace(layout, unit).centre;
  return [
    [unit.box.left, start],
    [x, start],
    [x, y],
    [disk.left, y],
  ];
}

/** The side of a drum, below its lid. */
export const slotsIn = ({ left, top, width, height }: Box): Box => ({
  left: left + 6,
  top: top + LID + 5,
  width: width - 12,
  height: height - LID - 14,
});
