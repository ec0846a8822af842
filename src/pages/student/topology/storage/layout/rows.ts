/** The machines as rows, one above the other. Their wires run down at the right to the arrays below. */
import type { PublicView } from '../../../../../engine/view';
import { fitRanges, PADDING, type Range } from '../../layout/arrangement';
import { gapsOf } from '../../layout/column';
import { type Box, bottomOf, clamp, type Size, sum } from '../../layout/geometry';
import { cabledNics } from '../../layout/ports';
import { shownChips } from '../../scene/services';
import type { Connection } from '../scene/connections';
import { rowClientsOf } from '../scene/rows';
import type { StorageScene } from '../scene/scene';
import { placeCabling, type Zone } from './cabling';
import { joined, type StorageArrangement } from './parts';
import { otherPlugs, sidePlugs } from './plugs';
import { LINE, personAt, rowCardOf, SMALL_PERSON } from './row-cards';
import { floorHeightOf, footOf, lowEdgeOf, placeShelf, shelfBands } from './shelf';
import { CONSUMER, placeSky } from './sky';
import { placeSummary, summaryHeight } from './summary-shelf';

const WIDTH_MAX = 480;
/** Left of the rows, for the arrows of a move or a fencing. It gets the width that the rows can spare. */
const GUTTER = { min: 18, max: 46, from: 410 } as const;
const LANES = { start: 13, pitch: 6, widthMax: 48, margin: 9 } as const;
/** Above and below a row's lines, together. */
const INSETS: Range = [12, 26];
/** The power button stands on a row's upper edge. */
const ROW_GAP: Range = [9, 12];
const PLUG_PITCH = 16;

function gapRanges({ scene }: StorageScene): Range[] {
  return gapsOf(scene).map(([min, max], at): Range => {
    if (at === 0 && !scene.hasVotes && !scene.hasTitles) return [14, 20];
    return min < ROW_GAP[0] ? ROW_GAP : [min + 4, Math.min(max, min + 16)];
  });
}

function zoneRange({ arrays, hasSwitches, networks, isSummary }: StorageScene): Range {
  if (arrays.length === 0) return [0, 0];
  if (hasSwitches) return [80 + 12 * networks.length, 100 + 12 * networks.length];
  return isSummary ? [26, 48] : [34, 60];
}

/** Each machine has a lane for each network. The highest row has the outermost, so that no wires cross. */
function lanesOf({ nodes, networks }: StorageScene) {
  const each = Math.max(1, networks.length);
  const count = nodes.length * each;
  const pitch = Math.min(LANES.pitch, LANES.widthMax / count);
  const indexOf = ({ machine, network }: Connection) =>
    nodes.findIndex(({ key }) => key === machine) * each + Math.max(0, networks.indexOf(network ?? ''));

  return {
    width: Math.ceil(LANES.start + (count - 1) * pitch + LANES.margin),
    offsetOf: (connection: Connection) => Math.round(LANES.start + (count - 1 - indexOf(connection)) * pitch),
  };
}

/** Undefined for a summary whose disks don't fit. */
export function arrangeRows(view: PublicView, storage: StorageScene, size: Size): StorageArrangement | undefined {
  const { scene, nodes, consumers } = storage;
  const width = Math.min(size.width, WIDTH_MAX);
  const shelfWidth = width - 2 * PADDING;
  const summary = storage.isSummary && !storage.isNodesOnly ? summaryHeight(storage, shelfWidth) : 0;
  if (summary === undefined) return undefined;

  const lanes = lanesOf(storage);
  const left = clamp(GUTTER.min + (width - GUTTER.from) / 2, GUTTER.min, GUTTER.max);
  const span = { left, width: width - left - lanes.width };
  const clients = rowClientsOf(view, storage);
  const cards = nodes.map((node) => rowCardOf(view, storage, node, clients, span.width));

  const sky = consumers.length > 0 ? CONSUMER.height + 2 * PADDING + 8 : 0;
  const gaps = gapRanges(storage);
  const heights = cards.map(({ lines }, at): Range => {
    const machine = nodes[at]?.machine;
    const plugs = machine ? cabledNics(machine).length * PLUG_PITCH : 0;
    return [Math.max(plugs, lines * LINE + INSETS[0]), Math.max(plugs, lines * LINE + INSETS[1])];
  });
  const zoneHeight = zoneRange(storage);
  const bands: Range[] = storage.isSummary ? [[summary, summary]] : Object.values(shelfBands(view, storage).ranges);
  const foot = footOf(view, storage);
  const sized = fitRanges([...gaps, ...heights, zoneHeight, ...bands], size.height - sky - foot);

  let bottom = sky;
  const rows = cards.map((card, at) => {
    const box = { ...span, top: bottom + sized(gaps[at] as Range), height: sized(heights[at] as Range) };
    bottom = bottomOf(box);
    return card.place(box);
  });
  const units = rows.map(({ unit }) => unit);

  const between: Box = { left: PADDING, width: shelfWidth, top: bottom, height: sized(zoneHeight) };
  const shelfBox = { ...between, top: bottomOf(between), height: sum(bands.map(sized)) };
  const laneOf = (connection: Connection) => span.left + span.width + lanes.offsetOf(connection);
  const shelf = placeBelow(view, storage, { box: between, units, arrays: [], laneOf }, shelfBox, sized);
  const above = placeSky({ ...storage, scene: { ...scene, clients: [] } }, units, width);

  // A client whose address nobody has waits beside the services that run nowhere.
  const waiting = clients.filter(({ targets }) => !nodes.some(({ key }) => targets.includes(key)));
  const floorTop = bottomOf(shelfBox) + PADDING;
  const people = waiting.map((client, at) => personAt(client, '', PADDING + at * SMALL_PERSON, floorTop));
  const floorLeft = PADDING + people.length * SMALL_PERSON;
  const idle = shownChips(view, scene, null, storage.selectedResource).chips;
  const isFloorUsed = idle.length > 0 || bottomOf(shelfBox) + foot <= size.height;
  // In a low box, what is merely stopped is scrolled to. Otherwise each stop on the way to another node would close a disk.
  const isFloorNeeded = idle.some(({ state }) => state !== 'stopped');

  return {
    isRow: false,
    width,
    height: bottomOf(shelfBox) + (isFloorNeeded ? foot : lowEdgeOf(storage)),
    units: [...units, ...shelf.units, ...above.units],
    rails: [],
    clients: [...rows.flatMap((row) => row.clients), ...people],
    stores: shelf.stores,
    floor: {
      left: floorLeft,
      top: floorTop,
      width: width - PADDING - floorLeft,
      height: isFloorUsed ? floorHeightOf(view, storage) : 0,
    },
    storage: joined(above.pieces, ...rows, shelf.pieces),
  };
}

/** The arrays, and the wires that lead to them. */
function placeBelow(view: PublicView, storage: StorageScene, zone: Zone, box: Box, sized: (range: Range) => number) {
  if (storage.isSummary) {
    const plugs = zone.units.flatMap((unit) => sidePlugs(unit, storage));
    const summary = placeSummary(view, storage, plugs, zone, box);
    const sockets = summary.units.flatMap((unit) => otherPlugs(unit, storage, []));
    return { ...summary, pieces: joined(summary.pieces, { plugs: [...plugs, ...sockets] }) };
  }

  // The lowest row's wire is the innermost, and so arrives furthest to the left.
  const initiators = zone.units.filter(({ kind }) => kind !== 'witness').toReversed();
  const shelf = placeShelf(view, storage, initiators, box, sized);
  return { ...shelf, pieces: joined(placeCabling(view, storage, { ...zone, arrays: shelf.arrays }), shelf.pieces) };
}
