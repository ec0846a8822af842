/** The picture of storage from top to bottom: clients, nodes with their stacks, wires, and arrays with their disks. */
import type { PublicView } from '../../../../../engine/view';
import type { StackLayer } from '../../../../../views/storage/storage-view';
import { fitRanges, HEADING, PADDING, PILL_LINE, type Range, type Unit } from '../../layout/arrangement';
import { type Box, bottomOf, clamp, grown, type Size, sum } from '../../layout/geometry';
import type { Layout } from '../../layout/layout';
import type { Scene } from '../../scene/scene';
import { type StorageOptions, type StorageScene, storageSceneOf } from '../scene/scene';
import { abridged, rowsNeeded, rowsOf } from '../scene/stacks';
import { placeCabling } from './cabling';
import { placeCopies } from './copies';
import { columnsOf } from './nodes';
import { joined, type Pieces } from './parts';
import { PLUG } from './plugs';
import { placeShelf, shelfBands } from './shelf';
import { CONSUMER, NO_PANEL, placeSky } from './sky';
import { placeStack, withLocks, wrapDevices } from './stacks';

const SCALE_MAX = 2;
/** The size from which the picture is enlarged. */
const FAIR = { width: 400, card: 130, height: 590 } as const;
const WIDTH_MAX = 760;
const CARD_HEAD = 36;
const INSET = 7;
const FLOOR = 28;
const PITCH: Range = [21, 28];
/** The sites' titles make way for the signs on the cards' upper edges, as in storage.css. */
const TITLE_LIFT = 12;
const FEWEST_ROWS = 2;

/** The layers that a node's stack has: those of the open disks, and a device for each folded one. */
function stackOf(
  { storage }: PublicView,
  { arrays, networks, connections, isAbridged }: StorageScene,
  machine: string,
) {
  const open = arrays.flatMap(({ disks }) => disks.flatMap(({ id, isOpen }) => (isOpen ? id : [])));
  const drawn = arrays.flatMap(({ disks }) => disks.map(({ id }) => id));
  const isOpen = ({ disks }: StackLayer) =>
    arrays.length > 0 ? disks.some((id) => open.includes(id)) : disks.length === 0;

  // A path stands above the plug of its network.
  const networkOf = ({ session }: StackLayer) => connections.find(({ id }) => id === session)?.network ?? '';
  const placeOf = (layer: StackLayer) =>
    networks.indexOf(networkOf(layer)) * drawn.length + drawn.indexOf(layer.disks[0] ?? '');

  const own = storage.layers.filter((layer) => layer.machine === machine && layer.kind !== 'share');
  const layers = own.filter(
    (layer) =>
      isOpen(layer) ||
      layer.kind === 'directory' ||
      (layer.session !== undefined && drawn.includes(layer.disks[0] ?? '')),
  );
  return {
    layers: (isAbridged ? abridged(layers) : layers).toSorted((a, b) =>
      a.session && b.session ? placeOf(a) - placeOf(b) : Number(!a.session) - Number(!b.session),
    ),
    isStub: (layer: StackLayer) => open.length > 0 && layer.kind === 'device' && !isOpen(layer),
  };
}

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

function pillsRange({ resources }: PublicView, { scene: { hasServices }, isClosed }: StorageScene): Range {
  const services = Object.values(resources).filter(({ parent, isFenceDevice }) => parent === null && !isFenceDevice);
  if (!hasServices || services.length === 0) return [0, 22];

  // Without stacks, the resources are all that the nodes show.
  if (isClosed) return [2 * PILL_LINE, 4 * PILL_LINE];

  const pills = services.filter(({ isStorage }) => !isStorage).length;
  return [26, 2 + (PILL_LINE - 2) * clamp(pills, 1, 3)];
}

const withoutArrays = (storage: StorageScene): StorageScene => ({
  ...storage,
  arrays: [],
  connections: [],
  networks: [],
  hasSwitches: false,
});

function arrange(view: PublicView, storage: StorageScene, size: Size) {
  const { scene, nodes, arrays } = storage;
  const width = Math.min(size.width, WIDTH_MAX);
  const columns = columnsOf(view, storage, width);
  if (!columns) return undefined;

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
  const floorHeight = scene.hasServices && Object.keys(view.resources).length > 0 ? FLOOR : 0;
  const hasLowPlugs = below.hasAllPlugs && below.arrays.some(({ equipment }) => equipment?.machine);
  const foot = Math.max(PADDING + floorHeight, hasLowPlugs ? PLUG : 0);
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
    const stack = placeStack(
      isBlank ? wrapDevices(layers, area.width, rows) : rowsOf(layers),
      area,
      sized(PITCH),
      isStub,
    );
    const locks = view.storage.locks.filter(({ holder }) => holder === key);
    return withLocks(stack, locks, area);
  });

  const left = Math.min(columns[0]?.left ?? 0, Math.max(PADDING + 2, (width - FAIR.width) / 2));
  const between: Box = { left, width: width - 2 * left, top: card.top + card.height, height: sized(zone) };
  const shelfBox = { ...between, top: bottomOf(between), height: sum(Object.values(ranges).map(sized)) };
  const initiators = units.filter(({ kind }) => kind !== 'witness');
  const shelf = placeShelf(view, below, initiators, shelfBox, sized);
  const copies = placeCopies(view, storage, units, shelfBox);
  const above = placeSky(storage, units, width);
  const cabling = placeCabling(view, below, { box: between, units, arrays: shelf.arrays });
  const floor = { ...between, top: bottomOf(shelfBox) + PADDING, height: floorHeight };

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

const withoutContents = (storage: StorageScene): StorageScene => ({
  ...storage,
  arrays: storage.arrays.map((array) => ({
    ...array,
    disks: array.disks.map((disk) => ({ ...disk, areas: [], isUnnamed: false })),
  })),
});

export interface StoragePicture {
  readonly scene: Scene;
  readonly layout: Layout & { readonly storage: Pieces };
}

/** Undefined where the ordinary picture is to be drawn instead, as in a low box that can't be scrolled. */
export function layOutStorage(
  view: PublicView,
  ordinary: Scene,
  size: Size,
  options: StorageOptions = {},
): StoragePicture | undefined {
  const storage = storageSceneOf(view, ordinary, options);
  if (!storage) return undefined;

  const fairWidth = Math.max(FAIR.width, FAIR.card * storage.nodes.length);
  const scale = clamp(Math.floor(10 * Math.min(size.width / fairWidth, size.height / FAIR.height)) / 10, 1, SCALE_MAX);
  const room = { width: Math.floor(size.width / scale), height: Math.floor(size.height / scale) };

  // The contents of the disks give way first, then the middle of the stacks, the spare room, and what a table repeats.
  const brief = withoutContents(storage);
  const short = { ...brief, isAbridged: true };
  const tight = { ...short, isTight: true };
  const forms = [storage, brief, short, tight, ...(options.hasTable ? [{ ...tight, isNodesOnly: true }] : [])];
  for (const each of forms) {
    const arrangement = arrange(view, each, room);
    const fits = arrangement !== undefined && arrangement.height <= room.height;
    if (arrangement && (fits || options.keepsAll || (options.mayScroll && each === forms.at(-1))))
      return { scene: storage.scene, layout: { ...arrangement, scale, margin: 0, fits } };
  }
  return undefined;
}
