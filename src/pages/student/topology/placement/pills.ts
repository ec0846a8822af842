/** Where a figure draws its services. Each keeps its line in every node, so that an arrow always has its room. */
import type { PlacedService, PlacementView } from '../../../../views/placement/placement-view';
import { type Box, centreOf } from '../layout/geometry';
import { type Layout, unitOf } from '../layout/layout';

const PILL = { top: 38, width: 104, height: 27, inset: 8 } as const;
/** Between two resources on one node there is room for an arrow. */
const LINE_PITCH = 60;

export function pillBox(layout: Layout, { services, parts }: PlacementView, id: string, machine: string): Box | null {
  const node = unitOf(layout, machine)?.box;
  if (!node) return null;

  const isAlone = !services.some((each) => each.id !== id && homeOf(each) === machine);
  const line = parts.includes('order') && isAlone ? 0 : services.findIndex((each) => each.id === id);
  const width = Math.min(PILL.width, node.width - 2 * PILL.inset);

  return {
    left: centreOf(node) - width / 2,
    top: node.top + PILL.top + line * LINE_PITCH,
    width,
    height: PILL.height,
  };
}

/** A stopped service is drawn where it last ran. */
export const homeOf = ({ machines, left }: PlacedService): string | undefined => machines[0] ?? left;
