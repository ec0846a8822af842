/** The inside of an array: the ways from its upper edge to its disks, and the keys that guard those. */
import type { Unit } from '../../layout/arrangement';
import { type Box, centreOf, lengthOf, type Point } from '../../layout/geometry';
import { partId } from '../facts/ids';
import { type Connection, isBroken } from '../scene/connections';
import type { Disk, DiskArray, StorageScene } from '../scene/scene';
import { asBus } from './bus';
import type { PlacedDisk } from './disks';
import { boxAround, joined, type Part, type Pieces, slotIn } from './parts';
import { elbow, queueOn, toneOf } from './routes';

export interface PlacedArray extends Omit<DiskArray, 'disks'> {
  readonly box: Box;
  readonly disks: readonly PlacedDisk[];
  /** The open disk that every node has a way of its own to. */
  readonly main?: PlacedDisk;
  /** Where each node's wire, and each network's cable, comes in. */
  readonly entries: Readonly<Record<'machines' | 'networks', ReadonlyMap<string, number>>>;
}

/** A wire that would step aside by less than this runs straight. */
const SNAP = 11;
const KEY = { width: 40, height: 24 } as const;
/** From the upper edge down to the line that joins the disks. */
const BUS = { belowDoors: 30, plain: 20 } as const;

/** Writes can be stopped right above such a disk, which takes room. */
export const isGuarded = ({ isOpen, view, areas }: Disk): boolean =>
  isOpen && (view.keys.length > 0 || areas.some(({ volumes }) => volumes.some(({ files }) => files)));

export function placeArray(
  array: DiskArray,
  box: Box,
  disks: readonly PlacedDisk[],
  storage: StorageScene,
  units: readonly Unit[],
): PlacedArray {
  const main = disks.find(isGuarded) ?? disks.find(({ isOpen }) => isOpen);
  const isBelowAll = !main && storage.arrays.length === 1;
  const machines = units.map(({ key, box: card }, at): [string, number] => {
    const own = Math.round(centreOf(card));
    const slot = slotIn(main?.box ?? box, at, units.length);
    const isNear = Math.abs(own - slot) < SNAP && (main?.box ?? box).width / units.length > 6 * SNAP;
    return [key, !storage.isRows && (isBelowAll || isNear) ? own : slot];
  });
  const networks = (storage.hasSwitches ? storage.networks : []).map((name, at, { length }): [string, number] => [
    name,
    slotIn(box, at, length),
  ]);

  return { ...array, box, disks, main, entries: { machines: new Map(machines), networks: new Map(networks) } };
}

export const entryAt = ({ entries, box }: PlacedArray, from: Pick<Connection, 'machine' | 'network'>): number =>
  entries.networks.get(from.network ?? '') ?? entries.machines.get(from.machine) ?? centreOf(box);

/** Where a connection's writes reach a disk. Keys belong to machines, so there each has its own way. */
function arrivalAt(array: PlacedArray, disk: PlacedDisk, { machine, network }: Connection): number {
  if (disk !== array.main) return Math.round(centreOf(disk.box));

  const networks = [...array.entries.networks.keys()];
  const at = networks.indexOf(network ?? '');
  if (at >= 0 && disk.view.keys.length === 0) return slotIn(disk.box, at + 0.5, networks.length + 1);
  return array.entries.machines.get(machine) ?? centreOf(disk.box);
}

function wayTo(array: PlacedArray, disk: PlacedDisk, connection: Connection): Partial<Pieces> {
  const { machine, state } = connection;
  const flow = connection.flows.get(disk.id);
  const isAdmitted = array.targets.some(
    ({ isOpen, acls }) => isOpen || acls.some(({ machines }) => machines.includes(machine)),
  );
  const isOffered = disk.lun !== undefined ? isAdmitted : array.targets.length === 0;
  // A machine keeps the device of a LUN that has been deleted, but its way ends short of the disk.
  const isUnexported = connection.isLoggedIn && disk.lun === undefined && array.targets.length > 0;
  if (state === 'refused' || (isUnexported && flow !== 'failed') || (!flow && !isOffered)) return {};

  const x = arrivalAt(array, disk, connection);
  const hasKeys = disk === array.main && disk.view.keys.length > 0;
  const bottom = disk.box.top + (disk.isOpen ? 8 : 0);
  const lane =
    array.box.top + (array.main ? BUS.plain : Math.min(BUS.belowDoors, (disk.box.top - array.box.top) / 2 + 2));
  const route = (y: number) => elbow([entryAt(array, connection), array.box.top], lane, [x, y]);

  if (connection.isAwaited && disk === array.main) return { lines: [{ points: route(bottom), tone: 'held' }] };
  if (flow && isBroken(connection)) return { lines: [{ points: route(bottom), tone: 'idle' }] };
  if (!flow || state !== 'up') return { lines: [{ points: route(bottom), tone: 'known' }] };

  const isBarred = disk.view.users.some((user) => user.machine === machine && user.access === 'refused');
  const isFailing = flow === 'failed' && connection.isLoggedIn;
  if (flow === 'refused' || isFailing || (hasKeys && isBarred)) {
    const stop: Point = [x, disk.box.top - (hasKeys || isUnexported ? KEY.height : 12)];
    return { lines: [{ points: route(stop[1]), tone: 'plain' }], marks: [{ kind: 'cross', at: stop }] };
  }

  if (flow === 'locked') {
    const stop: Point = [x, bottom - (hasKeys ? KEY.height : 0)];
    const points = route(stop[1]);
    const queue = queueOn(points.toReversed(), 13, lengthOf(points) > 56 ? 3 : 2);
    return { lines: [{ points, tone: 'waits' }], marks: [{ kind: 'bar', at: stop }, ...queue] };
  }

  const rest = array.disks.some(({ isOpen }) => isOpen) ? 'idle' : 'plain';
  return { lines: [{ points: route(bottom), tone: flow === 'idle' ? rest : toneOf(flow) }] };
}

/** A socket for each node that has the disk or a key on it. The socket is empty where the key is missing. */
function placeKeys({ main, entries }: PlacedArray): Part[] {
  if (!main || main.view.keys.length === 0) return [];

  const { keys, users } = main.view;
  const width = Math.min(KEY.width, main.box.width / entries.machines.size - 3);
  return [...entries.machines].flatMap(([machine, x]) => {
    const isRegistered = keys.some(({ owner }) => owner === machine);
    if (!isRegistered && !users.some((user) => user.machine === machine)) return [];

    const box = boxAround([x, main.box.top + 2], width, KEY.height);
    return { kind: 'key', id: partId.key(main.id, machine), isRegistered, box };
  });
}

export function placeWays(array: PlacedArray, connections: readonly Connection[]): Pieces {
  const own = connections.filter(({ to }) => to === array.key);
  const ways = own.flatMap((connection) => array.disks.map((disk) => wayTo(array, disk, connection)));
  const pieces = joined(...ways, { parts: placeKeys(array) });
  return { ...pieces, lines: asBus(pieces.lines) };
}
