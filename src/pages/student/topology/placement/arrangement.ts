/** A figure of the scheduler's reasons: the nodes in a row at any width, with the scores below them. */
import type { Focus } from '../../../../course/focus';
import type { PlacementPart } from '../../../../course/placement-parts';
import type { PlacementView } from '../../../../views/placement/placement-view';
import { type Arrangement, fitRanges, type Range, type Unit } from '../layout/arrangement';
import type { Size } from '../layout/geometry';
import { panelOf } from '../layout/ports';
import { equipmentIn, type Scene } from '../scene/scene';

export type PlacementFocus = Extract<Focus, 'scores' | 'members' | 'placement'>;

export const isPlacementFocus = (focus: Focus | undefined): focus is PlacementFocus =>
  focus === 'scores' || focus === 'members' || focus === 'placement';

const MARGIN = 6;
const CARD_WIDTH: Range = [60, 160];
const GAP = { pair: [64, 170], row: [12, 48] } as const;
const CARD_HEIGHT = 84;
/** For the parts that stand inside a node, below its service. */
const CARD_HEIGHTS: Partial<Record<PlacementPart, number>> = {
  members: 56,
  colocation: 146,
  order: 104,
  capacity: 134,
  failures: 140,
  boot: 104,
};
const ABOVE = { plain: [4, 8], uplink: [62, 68], votes: [40, 44], members: [170, 200] } as const;
const BELOW = { plain: [28, 28], scores: [130, 220] } as const;

function roomAbove({ hasVotes }: Scene, parts: readonly PlacementPart[]): Range {
  if (parts.includes('members')) return ABOVE.members;
  if (parts.includes('uplink')) return ABOVE.uplink;

  return hasVotes ? ABOVE.votes : ABOVE.plain;
}

export function arrangePlacement(scene: Scene, placement: PlacementView | undefined, size: Size): Arrangement {
  const { parts = [], services = [] } = placement ?? {};

  // An order holds wherever its resources run, so an empty node would only take the arrows' room.
  const isUsed = (key: string) => services.some(({ machines, left }) => machines.includes(key) || left === key);
  const nodes = equipmentIn(scene.sections).filter(({ key }) => !parts.includes('order') || isUsed(key));

  const gap = nodes.length === 2 ? GAP.pair : GAP.row;
  const widths = nodes.flatMap((_, at) => (at === 0 ? [CARD_WIDTH] : [gap, CARD_WIDTH]));
  const across = fitRanges(widths, size.width - 2 * MARGIN);
  const width = across(CARD_WIDTH);
  const pitch = width + across(gap);
  const start = Math.round((size.width - width - (nodes.length - 1) * pitch) / 2);

  const height = parts.map((part) => CARD_HEIGHTS[part]).find(Boolean) ?? CARD_HEIGHT;
  const above = roomAbove(scene, parts);
  const below = parts.includes('scores') ? BELOW.scores : BELOW.plain;
  const sized = fitRanges([above, below], size.height - height);
  const top = sized(above);

  const units = nodes.map((node, at): Unit => {
    const left = start + at * pitch;
    return { ...node, ...panelOf(node.machine, scene, left, width), box: { left, top, width, height } };
  });

  return {
    isRow: true,
    width: size.width,
    height: top + height + sized(below),
    units,
    rails: [],
    clients: [],
    stores: [],
    floor: { left: start, width: size.width - 2 * start, top: top + height, height: sized(below) },
  };
}
