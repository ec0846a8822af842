/** Below the wires: the arrays side by side. */
import type { PublicView } from '../../../../../engine/view';
import type { StackLayer } from '../../../../../views/storage/storage-view';
import { PADDING, type Range, type Unit } from '../../layout/arrangement';
import { type Box, bottomOf, centreOf, grown } from '../../layout/geometry';
import { isUser } from '../scene/layer-kinds';
import type { DiskArray, StorageScene } from '../scene/scene';
import { isGuarded, placeArray, placeWays } from './arrays';
import { bandRanges, diskHeight, placeContents, placeDisks, storeOf } from './disks';
import { placeDoors, placeFooter } from './doors';
import { type Frame, joined } from './parts';
import { PLUG } from './plugs';
import { NO_PANEL } from './sky';

const GAP = 8;
export const NAMEPLATE = 34;
const FOOTER = 28;
const PLANNED_HEIGHT = 84;
const CLOSED_WIDTH = 120;
const FLOOR = 28;

const NONE: Range = [0, 0];
const CLOSED_APPROACH: Range = [12, 20];

/** A server's own devices for its disks. Once a disk is open, only what it has mounted is of interest. */
function ownDevices({ storage }: PublicView, { key }: DiskArray, isAnyOpen: boolean): StackLayer[] {
  const layers = storage.layers.filter(({ machine, disks }) => machine === key && disks.length > 0);
  return layers.filter((layer) => (isAnyOpen ? isUser(layer) : layer.kind === 'device'));
}

/** The heights of the shelf's bands, and how they add up. */
export function shelfBands(view: PublicView, { scene, arrays, isTight, isClosed }: StorageScene) {
  const disks = arrays.flatMap((array) => array.disks);
  const isAnyOpen = disks.some(({ isOpen }) => isOpen);
  const isBuilt =
    isClosed || arrays.some(({ disks, targets, equipment }) => disks.length + targets.length > 0 || equipment?.machine);
  const hasFooter = arrays.some(
    (array) => ownDevices(view, array, isAnyOpen).length > 0 || (!isAnyOpen && array.targets.length > 0),
  );
  const hasNameplate = isClosed || arrays.some(({ equipment, targets }) => equipment?.machine || targets.length > 0);

  const { contents, orders } = bandRanges(view, disks);
  const approach: Range = disks.some(isGuarded) ? [54, 66] : isAnyOpen ? [32, 42] : [isTight ? 38 : 50, 64];
  const foot = (hasNameplate ? NAMEPLATE : GAP) + (hasFooter ? FOOTER : 0);
  const drum = diskHeight({ contents: 0, orders: 0 }, isAnyOpen, isTight);
  const hasCopies = scene.stores.some(({ kind }) => kind === 'copy');

  const copies: Range = scene.stores.some((store) => store.orders) ? [100, 170] : [56, 88];
  const fixed = isBuilt ? drum + foot : arrays.length * PLANNED_HEIGHT;
  const ranges = {
    approach: isClosed ? CLOSED_APPROACH : isBuilt ? approach : NONE,
    contents,
    orders,
    copies: hasCopies ? copies : NONE,
    fixed: [fixed, fixed] as Range,
  };
  return { ranges, foot, isAnyOpen, isBuilt };
}

/** A drill's array has one drum, which stands for whatever disks it has. */
function closedShelf(view: PublicView, { equipment }: DiskArray, box: Box, drums: Box): Frame[] {
  const drum: Frame = {
    kind: 'closed',
    name: '?',
    box: { ...drums, left: centreOf(box) - CLOSED_WIDTH / 2, width: CLOSED_WIDTH },
  };
  return equipment ? [drum] : [{ kind: 'enclosure', name: view.disks[0]?.server ?? '', box }, drum];
}

export const floorHeightOf = ({ resources }: PublicView, { scene }: StorageScene): number =>
  scene.hasServices && Object.keys(resources).length > 0 ? FLOOR : 0;

/** An array's plugs hang below it. */
export const lowEdgeOf = ({ hasAllPlugs, arrays }: StorageScene): number =>
  hasAllPlugs && arrays.some(({ equipment }) => equipment?.machine) ? PLUG : PADDING;

/** Below the shelf: its plugs, and the resources that run nowhere. */
export const footOf = (view: PublicView, storage: StorageScene): number =>
  Math.max(PADDING + floorHeightOf(view, storage), lowEdgeOf(storage));

/** An array's own machine, or else a frame with the names of the nodes that serve it. */
export function enclosureOf({ equipment, targets }: DiskArray, box: Box, isBuilt: boolean) {
  const padding = isBuilt ? { paddingTop: box.height - NAMEPLATE, paddingBottom: 0 } : undefined;
  const name = [...new Set(targets.map(({ server }) => server))].join(', ');
  const units: Unit[] = equipment ? [{ ...equipment, ...NO_PANEL, box, padding }] : [];
  const frames: Frame[] = equipment || targets.length === 0 ? [] : [{ kind: 'enclosure', name, box }];
  return { units, frames };
}

export function placeShelf(
  view: PublicView,
  storage: StorageScene,
  nodes: readonly Unit[],
  shelf: Box,
  sized: (range: Range) => number,
) {
  const { ranges, foot, isAnyOpen, isBuilt } = shelfBands(view, storage);
  const bands = { contents: sized(ranges.contents), orders: sized(ranges.orders) };
  const height = diskHeight(bands, isAnyOpen, storage.isTight);
  const pitch = (shelf.width + GAP) / storage.arrays.length;

  const placed = storage.arrays.map((each, at) => {
    const box = { ...shelf, left: shelf.left + at * pitch, width: pitch - GAP };
    const inside = grown(box, -GAP, 0);
    const drums = { ...inside, top: box.top + sized(ranges.approach), height };
    const { disks, more } = placeDisks(each.disks, drums);
    const array = placeArray(each, box, disks, storage, nodes);

    const footer = { ...inside, top: bottomOf(box) - foot + 6, height: FOOTER - 5 };
    const contents = disks.flatMap((disk) =>
      placeContents(view, disk, bands, (machine) => array.entries.machines.get(machine)),
    );
    const { units, frames } = enclosureOf(each, box, isBuilt);
    const pieces = joined(
      { parts: placeDoors(view, array) },
      placeWays(array, storage.connections),
      { parts: contents, frames: more ? [more] : [] },
      { frames: storage.isClosed ? closedShelf(view, each, box, drums) : [] },
      { parts: placeFooter(view, array, ownDevices(view, each, isAnyOpen), footer) },
      { frames },
    );

    return { array, pieces, units, stores: disks.map((disk) => storeOf(view, disk, bands)) };
  });

  return {
    arrays: placed.map(({ array }) => array),
    units: placed.flatMap(({ units }) => units),
    stores: placed.flatMap(({ stores }) => stores),
    pieces: joined(...placed.map(({ pieces }) => pieces)),
  };
}
