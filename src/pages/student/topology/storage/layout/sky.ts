/** Above the nodes: the people who use the service, and the machines that mount it. */
import { PADDING, PERSON, type PlacedClient, type Unit } from '../../layout/arrangement';
import { type Box, bottomOf, centreOf, grown, middleOf, type Point, rightOf } from '../../layout/geometry';
import type { Consumer, StorageScene } from '../scene/scene';
import { rowsOf } from '../scene/stacks';
import { boxAround, type Frame, joined, type Pieces, slotIn } from './parts';
import { elbow, wireOf } from './routes';
import { placeRow } from './stacks';

export const CONSUMER = { width: 170, height: 64, row: 23 } as const;
/** A wire to a server that nobody runs ends in the air. */
const LOOSE_LENGTH = 50;
const ROW_LEAD = 12;
const ROW_LANE = 6;
const COUNT_SIZE = 40;
const ADDRESS_WIDTH = 112;

export const NO_PANEL = { pitch: 0, ports: [], cords: [] } as const;

/** A row is reached from its left. */
function routeTo(from: Point, { box, row }: Unit): Point[] {
  if (!row) return elbow(from, from[1] + 0.45 * (box.top - from[1]), [centreOf(box), box.top]);

  return [...elbow(from, from[1] + ROW_LEAD, [ROW_LANE, middleOf(box)]), [box.left, middleOf(box)]];
}

function consumerPieces(
  { machine, equipment, layers, connections }: Consumer,
  box: Box,
  nodes: readonly Unit[],
): Pieces {
  const line = { ...grown(box, -7, 0), top: bottomOf(box) - CONSUMER.row - 7, height: CONSUMER.row };

  const wires = connections.map((connection, at) => {
    const from: Point = [slotIn(box, at, connections.length), bottomOf(box)];
    const server = nodes.find(({ key }) => key === connection.to);
    const length = nodes[0]?.row ? ROW_LEAD + ROW_LANE : LOOSE_LENGTH;
    return wireOf(connection, server ? routeTo(from, server) : [from, [from[0], from[1] + length]]);
  });

  // An NFS mount and its wire are one thing to select.
  const own = wires.map((wire) => ({
    ...wire,
    parts: wire.parts?.filter(({ id }) => !layers.some((layer) => layer.id === id)),
  }));
  const frames = equipment ? [] : [{ kind: 'client' as const, name: machine, box }];
  return joined({ frames, parts: placeRow(rowsOf(layers).flat(), line) }, ...own);
}

export function placeSky({ scene, consumers, hiddenConsumers }: StorageScene, nodes: readonly Unit[], width: number) {
  const taken = consumers.length + Number(hiddenConsumers > 0);
  const count = taken + scene.clients.length;
  const area = { left: 0, width };
  const share = width / Math.max(1, count);

  const boxes = consumers.map((_, at): Box => {
    const size = Math.min(CONSUMER.width, share - 2 * PADDING);
    return { left: slotIn(area, at, count) - size / 2, top: PADDING, width: size, height: CONSUMER.height };
  });
  const units = consumers.flatMap(({ equipment }, at): Unit[] =>
    equipment
      ? [{ ...equipment, ...NO_PANEL, box: boxes[at] as Box, padding: { paddingBottom: CONSUMER.row + 7 } }]
      : [],
  );

  // Several people are told apart by their addresses, so each steps aside for its caption.
  const aside = scene.clients.length > 1 ? Math.min(ADDRESS_WIDTH, share - PERSON - 2 * PADDING) / 2 : 0;
  const clients = scene.clients.map((client, at): PlacedClient => {
    const home = consumers.length === 0 && nodes.find(({ key }) => key === client.home);
    const x = home ? centreOf(home.box) : slotIn(area, taken + at, count) - aside;
    const box = { left: x - PERSON / 2, top: PADDING, width: PERSON, height: PERSON };
    const left = rightOf(box) + PADDING;
    const room = Math.min(width - left, share - PERSON - 2 * PADDING);
    return { ...client, box, caption: { left, top: 0, width: room, height: PERSON + 2 * PADDING } };
  });

  const more: Frame = {
    kind: 'more',
    name: `+${hiddenConsumers}`,
    box: boxAround([slotIn(area, consumers.length, count), PADDING + CONSUMER.height / 2], COUNT_SIZE),
  };
  const pieces = joined(...consumers.map((consumer, at) => consumerPieces(consumer, boxes[at] as Box, nodes)), {
    frames: hiddenConsumers > 0 ? [more] : [],
  });
  return { units, clients, pieces };
}
