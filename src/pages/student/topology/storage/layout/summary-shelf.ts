/** The shelf while the stacks are closed: every disk with its volumes and their owner, and a wire from each machine that uses it. */
import type { PublicView } from '../../../../../engine/view';
import { type Box, bottomOf, centreOf, grown, type Point, sum } from '../../layout/geometry';
import { partId } from '../facts/ids';
import type { Disk, DiskArray, StorageScene } from '../scene/scene';
import { leadOf, type Zone } from './cabling';
import { diskHeight, namedWidth, type PlacedDisk, storeOf } from './disks';
import { widthFor } from './label-room';
import { boxAround, joined, type Part, type Pieces, type Plug, slotIn } from './parts';
import { elbows, wireOf } from './routes';
import { enclosureOf, NAMEPLATE } from './shelf';

const GAP = 6;
const MARGIN = 10;
const WIDTH_MAX = 150;
const VOLUME = { top: 42, pitch: 27, height: 24, countMax: 3 } as const;
const OWNER = { top: 30, height: 20 } as const;

const volumesOn = ({ areas }: Disk) =>
  areas.flatMap(({ volumes }) => volumes).filter(({ name, content }) => name || content);
const ownedArea = ({ areas }: Disk) => areas.find(({ group }) => group?.owner ?? group?.systemId);
const ownerOf = (disk: Disk) => ownedArea(disk)?.group?.owner ?? ownedArea(disk)?.group?.systemId ?? '';

function leastWidth(disk: Disk): number {
  const volumes = volumesOn(disk).map(({ name, content }) => widthFor('volume', name || content) + 4);
  return Math.max(namedWidth(disk), 2 * GAP + Math.max(widthFor('owner', ownerOf(disk)), ...volumes));
}

function contentsHeight({ disks }: DiskArray): number {
  const count = Math.max(0, ...disks.map((disk) => volumesOn(disk).length));
  return count === 0 ? 0 : 12 + count * VOLUME.pitch;
}

const drumHeight = (array: DiskArray) =>
  diskHeight({ contents: contentsHeight(array), orders: 0 }, contentsHeight(array) > 0, true);

/** Undefined unless there is one array, whose disks and volumes all have room for their names. */
export function summaryHeight({ arrays: [array, other] }: StorageScene, width: number): number | undefined {
  if (!array || other || array.disks.some((disk) => volumesOn(disk).length > VOLUME.countMax)) return undefined;
  if (sum(array.disks.map((disk) => leastWidth(disk) + GAP)) - GAP > width - 2 * MARGIN) return undefined;

  return MARGIN + drumHeight(array) + (array.equipment || array.targets.length > 0 ? NAMEPLATE : 0);
}

function placeDrums({ disks }: DiskArray, shelf: Box): PlacedDisk[] {
  const least = disks.map(leastWidth);
  const room = shelf.width - GAP * (disks.length - 1);
  const equal = Math.min(WIDTH_MAX, room / disks.length);
  const spare = (room - sum(least)) / disks.length;
  const widths = least.map((width) => (Math.max(...least) <= equal ? equal : width + Math.min(spare, 4 * GAP)));
  const start = shelf.left + (room - sum(widths)) / 2;

  return disks.map((disk, at) => ({
    ...disk,
    isOpen: disk.areas.length > 0,
    box: { ...shelf, left: start + sum(widths.slice(0, at)) + at * GAP, width: widths[at] ?? 0 },
  }));
}

function partsOn(disk: PlacedDisk): Part[] {
  const { id, box } = disk;
  const volumes = volumesOn(disk).map((volume, at): Part => {
    const place = { ...grown(box, -GAP, 0), top: box.top + VOLUME.top + at * VOLUME.pitch, height: VOLUME.height };
    return { kind: 'volume', id: partId.volume(id, volume), volume, disk: id, box: place };
  });

  const area = ownedArea(disk);
  if (!area || volumes.length === 0) return volumes;

  const name = ownerOf(disk);
  const width = Math.min(box.width - 2 * GAP, widthFor('owner', name) + 8);
  const tag = boxAround([centreOf(box), box.top + OWNER.top], width, OWNER.height);
  return [...volumes, { kind: 'owner', id: partId.owner(area), name, box: tag }];
}

function placeWires(storage: StorageScene, disks: readonly PlacedDisk[], plugs: readonly Plug[], zone: Zone): Pieces {
  const wires = disks.flatMap(({ id, box }) =>
    storage.connections
      .filter(({ flows }) => flows.get(id) === 'writes')
      .map((connection) => ({ connection, lead: leadOf(connection, plugs, zone) }))
      .sort((a, b) => a.lead.end[0] - b.lead.end[0])
      .map((wire, at, { length }) => ({ ...wire, to: [slotIn(box, at, length), box.top + GAP] as Point })),
  );

  const routes = elbows(
    wires.map(({ lead, to }) => [lead.end, to]),
    zone.box.top + GAP,
    bottomOf(zone.box) - GAP,
  );
  return joined(
    ...wires.map(({ connection, lead }, at) => {
      const wire = wireOf(connection, [...lead.before, ...(routes[at] ?? [])]);
      const isFirst = wires.findIndex((each) => each.connection === connection) === at;
      return isFirst ? { ...wire, marks: [] } : { lines: wire.lines };
    }),
  );
}

export function placeSummary(view: PublicView, storage: StorageScene, plugs: readonly Plug[], zone: Zone, box: Box) {
  const placed = storage.arrays.map((array) => {
    const disks = placeDrums(array, { ...grown(box, -MARGIN), height: drumHeight(array) });
    return { ...enclosureOf(array, box, true), disks, bands: { contents: contentsHeight(array), orders: 0 } };
  });
  const disks = placed.flatMap((each) => each.disks);

  return {
    units: placed.flatMap(({ units }) => units),
    stores: placed.flatMap((each) => each.disks.map((disk) => storeOf(view, disk, each.bands))),
    pieces: joined(...placed, placeWires(storage, disks, plugs, zone), { parts: disks.flatMap(partsOn) }),
  };
}
