/** Places an array's disks, and on each open one its contents, to scale. */
import type { PublicView } from '../../../../../engine/view';
import type { Area, Stretch, VolumeView } from '../../../../../views/storage/storage-view';
import type { PlacedStore, Range } from '../../layout/arrangement';
import { type Box, bottomOf, centreOf, clamp, grown, rightOf, sum } from '../../layout/geometry';
import { roomForName } from '../../layout/name-width';
import { writersOf } from '../../scene/stores';
import { partId } from '../facts/ids';
import type { Disk } from '../scene/scene';
import { widthFor } from './label-room';
import { boxAround, type Frame, type Part, slotIn } from './parts';

export interface PlacedDisk extends Disk {
  readonly box: Box;
}

/** The heights of the bands of an open disk. */
export interface DiskBands {
  readonly contents: number;
  readonly orders: number;
}

const LID = 18;
const NAME = 20;
const FOOT = 7;
/** Above the contents, for the owner's tag. */
const HEADROOM = 12;
const GROUP = { top: 12, name: 21, side: 6 } as const;
const PARTITION = 3;
const FILE = { height: 24, width: 64 } as const;
const GAP = 6;
const WIDTH = { folded: [34, 52], blank: 96, open: [110, 300] } as const;
const HEIGHT = { folded: 56, blank: 76 } as const;
/** However small a volume is, it stays visible. */
const SLIVER = 7;

const hasOrders = ({ orders }: PublicView, { id }: Disk): boolean =>
  orders?.copies.some((copy) => copy.id === id) === true;

const hasFiles = ({ volumes }: Area) => volumes.some(({ files }) => files);

/** The width in which a drum's name is whole. */
export const namedWidth = ({ view }: Disk): number => Math.max(WIDTH.folded[0], roomForName(view.name, 700) + 8);

const volumeWidth = ({ name, content }: VolumeView) => (name || content ? widthFor('volume', name || content) + 2 : 0);

/** The width in which the names of an area and of its volumes are whole. */
function areaWidth({ partition, group, volumes }: Area): number {
  const inner = sum(volumes.map((volume) => Math.max(SLIVER, volumeWidth(volume)))) + (group ? 2 * GROUP.side : 0);
  return 2 + Math.max(inner + (partition ? 2 * PARTITION : 0), group ? widthFor('area', group.name) : 0);
}

export function bandRanges(view: PublicView, disks: readonly Disk[]): Record<keyof DiskBands, Range> {
  const open = disks.filter(({ isOpen }) => isOpen);
  const heightOf = (area: Area) =>
    (area.group ? GROUP.top + GROUP.name : 0) +
    (area.partition ? 2 * PARTITION : 0) +
    (hasFiles(area) ? FILE.height + 4 : 0);
  const fixed = Math.max(0, ...open.flatMap(({ areas }) => areas.map(heightOf)));

  return {
    contents: open.some(({ areas }) => areas.length > 0) ? [fixed + 24, fixed + 38] : [0, 0],
    orders: open.some((disk) => hasOrders(view, disk)) ? [30, 58] : [0, 0],
  };
}

export function diskHeight({ contents, orders }: DiskBands, isAnyOpen: boolean, isTight = false): number {
  if (isAnyOpen) return LID + HEADROOM + contents + orders + NAME + FOOT;
  return isTight ? HEIGHT.folded : HEIGHT.blank;
}

/** Side by side, each wide enough for its names. Folded disks that don't fit are counted instead. */
export function placeDisks(all: readonly Disk[], shelf: Box): { disks: PlacedDisk[]; more?: Frame } {
  const open = all.filter(({ isOpen }) => isOpen);
  const others = all.filter(({ isOpen }) => !isOpen);
  const leastSmall = Math.max(WIDTH.folded[0], ...others.map(namedWidth));
  const contents = open.map((disk) => Math.max(namedWidth(disk), sum(disk.areas.map(areaWidth)) + 2 * GAP + 4));
  const leastOpen = clamp(Math.max(0, ...contents), ...WIDTH.open);

  const places = Math.floor((shelf.width + GAP - open.length * (leastOpen + GAP)) / (leastSmall + GAP));
  const folded = others.length > places ? others.slice(0, Math.max(0, places - 1)) : others;
  const disks = all.filter((disk) => disk.isOpen || folded.includes(disk));
  const small = folded.length + Number(folded.length < others.length && places > 0);

  const count = open.length + small;
  const room = shelf.width - GAP * (count - 1);
  const spare = (room - open.length * Math.max(190, leastOpen)) / Math.max(1, small);
  const smallWidth = Math.max(leastSmall, Math.min(open.length > 0 ? WIDTH.folded[1] : WIDTH.blank, spare));
  const openWidth = Math.min(WIDTH.open[1], (room - small * smallWidth) / Math.max(1, open.length));
  const used = small * smallWidth + open.length * openWidth;
  const gap = Math.min(4 * GAP, (shelf.width - used) / Math.max(1, count - 1));

  let left = shelf.left + (shelf.width - used - gap * (count - 1)) / 2;
  const next = (isOpen: boolean): Box => {
    const height = isOpen ? shelf.height : Math.min(shelf.height, open.length > 0 ? HEIGHT.folded : HEIGHT.blank);
    const box = { left, top: shelf.top, width: isOpen ? openWidth : smallWidth, height };
    left += box.width + gap;
    return box;
  };

  const placed = disks.map((disk) => ({ ...disk, box: next(disk.isOpen) }));
  const name = `+${others.length - folded.length}`;
  return { disks: placed, more: small > folded.length ? { kind: 'more', name, box: next(false) } : undefined };
}

/** The drum, its name and its orders are drawn as in the ordinary picture. */
export function storeOf(view: PublicView, disk: PlacedDisk, { contents, orders }: DiskBands): PlacedStore {
  const { id, box, isOpen, lun } = disk;
  const nameTop = isOpen ? box.height - FOOT - NAME : (box.height + LID - FOOT - NAME) / 2;

  return {
    key: id,
    kind: 'shared',
    machine: disk.view.server,
    writers: writersOf(disk.view),
    disk: disk.view,
    orders: view.orders?.copies.find((copy) => isOpen && copy.id === id),
    box,
    isIdle: lun === undefined && disk.view.users.length === 0,
    inside: {
      name: { left: 1, top: nameTop, width: box.width - 2, height: disk.isUnnamed ? 0 : NAME },
      orders: { left: GAP, top: LID + HEADROOM + contents + 2, width: box.width - 2 * GAP, height: orders - 2 },
    },
  };
}

/** The boxes of stretches within a whole, to scale. One that is too small for its name is widened, if there is room. */
function scaled(stretches: readonly Stretch[], named: readonly number[], whole: Stretch, box: Box): Box[] {
  const sliver = Math.min(SLIVER, box.width / stretches.length);
  const gap = stretches.length > 1 ? Math.min(2, sliver / 2) : 0;

  const place = (least: readonly number[]) => {
    const scale = (box.width - sum(least)) / Math.max(1, whole.size);
    return stretches.map(({ start, size }, at) => {
      const own = least[at] ?? 0;
      const left = Math.min(rightOf(box) - own, box.left + sum(least.slice(0, at)) + (start - whole.start) * scale);
      return { ...box, left, width: Math.min(rightOf(box) - left, own + size * scale) - gap };
    });
  };

  const exact = place(stretches.map(() => sliver));
  const least = named.map((width) => Math.max(sliver, width));
  const isCut = exact.some(({ width }, at) => width + gap < (named[at] ?? 0));
  return isCut && sum(least) <= box.width ? place(least) : exact;
}

/** As many of the files as have room for their names, and the width of each. */
export function fittingFiles(files: readonly string[], room: number, usualWidth: number) {
  const least = Math.max(0, ...files.map((name) => widthFor('file', name)));
  const names = files.slice(0, Math.floor(room / (Math.max(least, usualWidth / 1.5) + GAP)));
  return { names, width: Math.min(Math.max(usualWidth, least), room / names.length - GAP) };
}

function placeFiles({ storage }: PublicView, volume: VolumeView, box: Box): Part[] {
  const { names, width } = fittingFiles(volume.files ?? [], box.width, FILE.width);

  return names.map((name, at) => ({
    kind: 'file',
    id: partId.file(volume, name),
    name,
    isLocked: storage.locks.some((lock) => lock.volume === volume.id && lock.file === name),
    box: boxAround([slotIn(box, at, names.length), bottomOf(box) - 4 - FILE.height / 2], width, FILE.height),
  }));
}

/** The tag hangs below the wire of the machine that owns the group. */
function placeOwner(area: Area, box: Box, wireOf: (machine: string) => number | undefined): Part[] {
  const { owner, systemId } = area.group ?? {};
  const name = owner ?? systemId;
  if (!name) return [];

  const width = Math.min(box.width, widthFor('owner', name) + 10);
  const x = clamp(wireOf(name) ?? rightOf(box), box.left + width / 2, rightOf(box) - width / 2);
  return [{ kind: 'owner', id: partId.owner(area), name, box: boxAround([x, box.top], width, 20) }];
}

export function placeContents(
  view: PublicView,
  disk: PlacedDisk,
  { contents }: DiskBands,
  wireOf: (machine: string) => number | undefined,
): Part[] {
  const { id, box, areas, lun } = disk;
  if (!disk.isOpen)
    return lun === undefined
      ? []
      : [{ kind: 'lun', id: partId.lun(id), lun, box: boxAround([centreOf(box), box.top + 4], 20) }];

  const inside = {
    left: box.left + GAP + 2,
    top: box.top + LID + HEADROOM,
    width: box.width - 2 * GAP - 4,
    height: contents,
  };
  const size = Math.max(disk.view.size, sum(areas.map((area) => area.size)));
  const boxes = scaled(areas, areas.map(areaWidth), { start: 0, size }, inside);

  return areas.flatMap((area, at): Part[] => {
    const outer = boxes[at] as Box;
    const frame = area.partition ? grown(outer, -Math.min(PARTITION, outer.width / 4), -PARTITION) : outer;
    const height = frame.height - GROUP.top - GROUP.name;
    const inner = area.group
      ? { ...grown(frame, -Math.min(GROUP.side, frame.width / 4), 0), top: frame.top + GROUP.top, height }
      : frame;

    const places = scaled(area.volumes, area.volumes.map(volumeWidth), area, inner);
    const volumes = area.volumes.flatMap((volume, index): Part[] => {
      const place = places[index] as Box;
      return [
        { kind: 'volume', id: partId.volume(id, volume), volume, disk: id, box: place },
        ...placeFiles(view, volume, place),
      ];
    });

    const own: Part[] = area.group || area.partition ? [{ kind: 'area', id: partId.area(area), area, box: outer }] : [];
    return [...own, ...volumes, ...placeOwner(area, outer, wireOf)];
  });
}
