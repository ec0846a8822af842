/** A figure of one mechanism: the nodes in a row at any width, with the mechanism above and below them. */
import type { Focus } from '../../../../course/focus';
import type { PlacementFocus } from '../placement/arrangement';
import { equipmentIn, type Scene } from '../scene/scene';
import { type Arrangement, fitRanges, PADDING, type Range, railsOf, type Unit } from './arrangement';
import type { Size } from './geometry';
import { panelOf } from './ports';

/** Orders lie on disks, which the ordinary row has room for. */
type RowFocus = Exclude<Focus, 'orders' | PlacementFocus>;

const MARGIN = 10;
const CARD_WIDTH: Range = [60, 170];
const GAP = { pair: [64, 200], row: [18, 64] } as const;
const CARD_HEIGHT = { plain: 56, withServices: 82 } as const;
const WITNESS: Size = { width: 150, height: 48 };
/** From the machines down to their network. */
const STUB = 30;

/** The room that each mechanism needs above the nodes, and below them. */
const ROOM: Record<RowFocus, readonly [above: Range, below: number]> = {
  beliefs: [[92, 108], 8],
  token: [[92, 104], 56],
  majority: [[100, 112], 96],
  race: [[92, 130], 16],
  witness: [[104, 130], 96],
  sites: [[44, 70], 8],
  ticket: [[110, 130], 44],
  watchdog: [[38, 44], 134],
};

/** The votes with no-quorum-policy above them, and the stopped services below the network. */
const ROOM_FOR_POLICY: readonly [above: Range, below: number] = [[124, 130], 72];

export function arrangeFocus(scene: Scene, focus: RowFocus, { width, height }: Size): Arrangement {
  const nodes = equipmentIn(scene.sections).filter(({ kind }) => kind !== 'witness');
  const witnesses = equipmentIn(scene.sections).filter(({ kind }) => kind === 'witness');

  const gapRange = nodes.length === 2 ? GAP.pair : GAP.row;
  const ranges = nodes.flatMap((_, at) => (at === 0 ? [CARD_WIDTH] : [gapRange, CARD_WIDTH]));
  const across = fitRanges(ranges, width - 2 * MARGIN);
  const card = { width: across(CARD_WIDTH), height: scene.hasServices ? CARD_HEIGHT.withServices : CARD_HEIGHT.plain };
  const pitch = card.width + across(gapRange);
  const start = Math.round((width - card.width - (nodes.length - 1) * pitch) / 2);

  const [above, below] = focus === 'majority' && scene.hasServices ? ROOM_FOR_POLICY : ROOM[focus];
  const top = fitRanges([above], height - card.height - below)(above);
  const edge = top + card.height;

  const row = nodes.map((node, at): Unit => {
    const left = start + at * pitch;
    return { ...node, ...panelOf(node.machine, scene, left, card.width), box: { ...card, left, top } };
  });
  const overhead = witnesses.map(
    (witness): Unit => ({
      ...witness,
      ...panelOf(undefined, scene),
      box: { ...WITNESS, left: (width - WITNESS.width) / 2, top: PADDING },
    }),
  );

  return {
    isRow: true,
    width,
    height: edge + below,
    units: [...row, ...overhead],
    rails: railsOf(scene).map((rail) => ({ ...rail, across: edge + STUB })),
    clients: [],
    stores: [],
    floor: { left: start, width: width - 2 * start, top: edge, height: below },
  };
}
