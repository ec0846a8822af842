/** The machines side by side, from top to bottom: clients, nodes with their stacks, wires, and arrays with their disks. */
import type { PublicView } from '../../../../../engine/view';
import { fitRanges, HEADING, PADDING, PILL_LINE, type Range, type Unit } from '../../layout/arrangement';
import { type Box, bottomOf, clamp, grown, type Size, sum } from '../../layout/geometry';
import { essentialChips } from '../../layout/pills';
import type { StorageScene } from '../scene/scene';
import { rowsNeeded, rowsOf, stackOf } from '../scene/stacks';
import { placeCabling } from './cabling';
import { placeCopies } from './copies';
import { columnsOf } from './nodes';
import { joined, type StorageArrangement } from './parts';
import { floorHeightOf, footOf, placeShelf, shelfBands } from './shelf';
import { CONSUMER, NO_PANEL, placeSky } from './sky';
import { placeStack, withLocks } from './stacks';

const WIDTH = { shelfMin: 400, max: 760, gap: 28 } as const;
const CARD_HEAD = 36;
const INSET = 7;
const PITCH: Range = [21, 28];
const TIGHT_PILL_LINE = 26;
/** The sites' titles make way for the signs on the cards' upper edges, as in storage.css. */
const TITLE_LIFT = 12;
const FEWEST_ROWS = 2;

function skyRange({ resources }: PublicView, { scene, consumers, isTight }: StorageScene): Range {
  const titles = scene.hasTitles ? HEADING + 2 * PADDING + TITLE_LIFT : 0;
  const headings = titles + (scene.hasVotes ? HEADING : 0);
  if (consumers.length > 0) return [CONSUMER.height + 52 + headings, CONSUMER.height + 76 + headings];
  if (scene.clients.length > 0) return [70 + headings, 96 + titles];

  const mayFence = scene.hasVotes || Object.values(resources).some(({ isFenceDevice }) => isFenceDevice);
  return isTight && !mayFence ? [PADDING + titles, 40 + titles] : [40 + titles, 56 + titles];
}

function zoneRange({ arrays, hasSwitches, networks }: StorageScene): Range {
  if (arrays.length === 0) return [20, 36];
  return hasSwitches ? [90 + 12 * networks.length, 124 + 12 * networks.length] : [58, 104];
}

function pillsRange(view: PublicView, { scene, nodes, isClosed }: StorageScene): Range {
  const services = Object.values(view.resources).filter(
    ({ parent, isFenceDevice }) => parent === null && !isFenceDevice,
  );
  if (!scene.hasServices || services.length === 0) return [0, 22];

  const least = TIGHT_PILL_LINE * Math.max(1, ...nodes.map((node) => essentialChips(view, scene, node).length));
  // Without stacks, the resources are all that the nodes show.
  if (isClosed) return [Math.max(least, 2 * PILL_LINE), Math.max(least, 4 * PILL_LINE)];

  const pills = services.filter(({ isStorage, directories }) => !isStorage || directories).length;
  return [least, Math.max(least, 2 + (PILL_LINE - 2) * clamp(pills, 1, 3))];
}

const withoutArrays = (storage: StorageScene): StorageScene => ({
  ...storage,
  arrays: [],
  connections: [],
  networks: [],
  hasSwitches: false,
});

/** Undefined if the machines can't have `leastCard` each. Without it, those that don't fit are folded. */
export function arrangeSideBySide(
  view: PublicView,
  storage: StorageScene,
  size: Size,
  leastCard = 0,
): StorageArrangement | undefined {
  const { nodes, arrays } = storage;
  const width = Math.min(size.width, Math.max(WIDTH.max, nodes.length * (leastCard + WIDTH.gap)));
  const columns = columnsOf(view, storage, width, leastCard);
  if (!columns || columns.some((column) => column.width < leastCard)) return undefined;

  const stacks = nodes.map(({ key }) => stackOf(view, storage, key));
  const areas = arrays.flatMap(({ disks }) => disks.flatMap((disk) => (disk.isOpen ? disk.areas : [])));
  const isBlank = arrays.length > 0 && !arrays.some(({ disks }) => disks.some(({ isOpen }) => isOpen));
  const fewestRows = storage.isClosed ? 0 : isBlank && storage.isTight ? 1 : FEWEST_ROWS;
  const rows =
    isBlank || storage.isAbridged
      ? fewestRows
      : rowsNeeded(
          view,
          stacks.map(({ layers }) => layers),
          areas,
        );

  const sky = skyRange(view, storage);
  const pills = pillsRange(view, storage);
  const below = storage.isNodesOnly ? withoutArrays(storage) : storage;
  const zone = zoneRange(below);
  const { ranges } = shelfBands(view, below);
  const foot = footOf(view, below);
  const bands = [sky, pills, ...Array<Range>(rows).fill(PITCH), zone, ...Object.values(ranges)];
  const sized = fitRanges(bands, size.height - CARD_HEAD - INSET - foot);

  const stackHeight = rows * sized(PITCH);
  const card = { top: sized(sky), height: CARD_HEAD + sized(pills) + stackHeight + INSET };
  const padding = { paddingBottom: stackHeight + INSET - 3 };
  const units = nodes.map((node, at): Unit => {
    const { isFolded = false, left = 0, width: cardWidth = 0 } = columns[at] ?? {};
    return { ...node, ...NO_PANEL, isFolded, padding, box: { ...card, left, width: cardWidth } };
  });

  const cells = units.flatMap(({ key, box, isFolded }, at) => {
    const { layers, isStub } = stacks[at] as (typeof stacks)[number];
    const area = {
      ...grown(box, isFolded ? -4 : -INSET, 0),
      top: bottomOf(box) - INSET - stackHeight,
      height: stackHeight,
    };
    const stack = placeStack(isBlank ? [layers] : rowsOf(layers), area, sized(PITCH), isStub);
    const locks = view.storage.locks.filter(({ holder }) => holder === key);
    return withLocks(stack, locks, area);
  });

  const left = Math.min(columns[0]?.left ?? 0, Math.max(PADDING + 2, (width - WIDTH.shelfMin) / 2));
  const between: Box = { left, width: width - 2 * left, top: card.top + card.height, height: sized(zone) };
  const shelfBox = { ...between, top: bottomOf(between), height: sum(Object.values(ranges).map(sized)) };
  const initiators = units.filter(({ kind }) => kind !== 'witness');
  const shelf = placeShelf(view, below, initiators, shelfBox, sized);
  const copies = placeCopies(view, storage, units, shelfBox);
  const above = placeSky(storage, units, width);
  const cabling = placeCabling(view, below, { box: between, units, arrays: shelf.arrays });
  const floor = { ...between, top: bottomOf(shelfBox) + PADDING, height: floorHeightOf(view, storage) };

  return {
    isRow: true,
    width,
    height: bottomOf(shelfBox) + foot,
    units: [...units, ...shelf.units, ...above.units],
    rails: [],
    clients: above.clients,
    stores: [...shelf.stores, ...copies.stores],
    floor,
    storage: joined(above.pieces, { parts: cells }, cabling, shelf.pieces, copies.pieces),
  };
}
