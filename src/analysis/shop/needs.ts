/** What a shop turns out to need, learnt from real orders in a throwaway copy. It reads no name and no configuration. */
import { entryOf } from '../../kernel/records';
import { commandName } from '../../machine/command-name';
import type { Hop } from '../../network/hops';
import { routeTo } from '../../network/routes';
import { makeKernel } from '../../simulation/kernel';
import type { Machine } from '../../world/machine';
import type { Shop } from '../../world/shop';
import type { World } from '../../world/world';
import { type Entrance, entrancesOf } from './entrances';
import { filesWith, logDirectoriesOn, type OrderFile, replicasOf } from './order-files';
import { newName } from './order-names';
import { CUSTOMERS, fetchList, sendOrder, targetOf } from './requests';
import { type StoragePart, storagePartsOf } from './storage-parts';

export interface Needs {
  /** The machines that take orders at the shop's address. */
  readonly front: readonly string[];
  /** Those, and all that are behind them. */
  readonly machines: readonly string[];
  /** In the order in which a request meets them. A proxy is a web server too. */
  readonly servers: readonly NeededServer[];
  readonly disks: readonly NeededDisk[];
  readonly links: readonly NeededLink[];
  /** The files that an order is written to, also on standbys. */
  readonly files: readonly OrderFile[];
  /** The machines whose disks hold orders. */
  readonly keepers: readonly string[];
  /** The values of `synchronous_commit` with which orders were confirmed before a real disk would have had them. */
  readonly unsyncedCommits: readonly string[];
}

export interface NeededServer extends Pick<Hop, 'role' | 'machine' | 'pid'> {
  readonly process: string;
  readonly unit: string | null;
}

interface NeededDisk {
  readonly machine: string;
  readonly device: string;
  readonly isSystem: boolean;
  /** Otherwise it holds only the shop's scripts, or a database's log. */
  readonly holdsOrders: boolean;
}

export interface NeededLink {
  readonly network: string;
  readonly from: string;
  readonly to: string;
  readonly purpose: 'customers' | 'request' | 'storage' | 'replication';
}

/** A load balancer sends each order to another of its servers. */
const ORDERS_TRIED = 6;
const TRIAL_NUMBER = 9001;

interface Visit {
  readonly entrance: Entrance;
  readonly hops: readonly Hop[];
  readonly files: readonly OrderFile[];
}

/** The orders that were confirmed, with the way of a request for the list. */
function visitsTo(world: World, shop: Shop): Visit[] {
  const copy = makeKernel(world);
  const [listEntrance] = entrancesOf(world, targetOf(shop.list));

  const orders = entrancesOf(world, targetOf(shop.order))
    .flatMap((entrance) => Array.from({ length: ORDERS_TRIED }, () => entrance))
    .flatMap((entrance, at) => {
      const before = copy.world;
      const name = newName(before, TRIAL_NUMBER + at);
      const { failure, hops } = sendOrder(copy, entrance, shop, name);
      return failure ? [] : { entrance, hops, files: filesWith(name, hops, before, copy.world) };
    });
  if (orders.length === 0) return [];

  const { failure, hops } = fetchList(copy, listEntrance, shop);
  return failure ? orders : [...orders, { entrance: listEntrance, hops, files: [] }];
}

const distinct = <Item>(items: readonly Item[]): Item[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
];

function serverOf({ machines }: World, { role, machine, pid }: Hop): NeededServer {
  const { command = '', unit = null } = entryOf(machines, machine)?.processes[pid] ?? {};
  return { role, machine, pid, process: commandName(command), unit };
}

/** None within one machine. */
function linkOf(world: World, purpose: NeededLink['purpose'], from: string, to: string, address = ''): NeededLink[] {
  const network = from !== to && routeTo(world, entryOf(world.machines, from) as Machine, address)?.nic.network;
  return network ? [{ network, from, to, purpose }] : [];
}

function disksIn(parts: readonly StoragePart[], orderParts: readonly StoragePart[]): NeededDisk[] {
  return parts.flatMap((part) => {
    if (part.kind !== 'disk') return [];

    const { machine, device, isSystem } = part;
    const holdsOrders = orderParts.some(
      (other) => other.kind === 'disk' && other.machine === machine && other.device === device,
    );
    return { machine, device, isSystem, holdsOrders };
  });
}

/** Null if the shop takes no order now. */
export function needsOf(world: World, shop: Shop): Needs | null {
  const visits = visitsTo(world, shop);
  if (visits.length === 0) return null;

  const hops = distinct(visits.flatMap((visit) => visit.hops));
  const files = distinct(visits.flatMap((visit) => visit.files));
  const replicas = files.flatMap((file) => replicasOf(world, file));

  const orderParts = [...files, ...replicas].flatMap(({ machine, path }) => storagePartsOf(world, machine, path));
  const scriptParts = hops.flatMap(({ machine, file }) => (file ? storagePartsOf(world, machine, file) : []));
  const logParts = logDirectoriesOn(world, hops).flatMap(({ machine, path }) => storagePartsOf(world, machine, path));
  const parts = [...orderParts, ...scriptParts, ...logParts];
  const disks = distinct(disksIn(parts, orderParts));

  const links = distinct<NeededLink>([
    ...visits.map(
      ({ entrance: { network = '', holder = '' } }): NeededLink => ({
        network,
        from: CUSTOMERS,
        to: holder,
        purpose: 'customers',
      }),
    ),
    ...hops.flatMap(({ from, machine, address }) => linkOf(world, 'request', from, machine, address)),
    ...parts.flatMap((part) =>
      part.kind === 'disk' ? [] : linkOf(world, part.kind, part.from, part.to, part.address),
    ),
    ...replicas.flatMap(({ link }) => linkOf(world, 'replication', link.from, link.machine, link.address)),
  ]);

  const front = distinct(visits.flatMap(({ entrance }) => entrance.holder ?? []));
  return {
    front,
    machines: distinct([...front, ...[...hops, ...disks].map(({ machine }) => machine), ...links.map(({ to }) => to)]),
    servers: distinct(hops.map((hop) => serverOf(world, hop))),
    disks,
    links,
    files: [...files, ...replicas],
    keepers: distinct(disks.filter(({ holdsOrders }) => holdsOrders).map(({ machine }) => machine)),
    unsyncedCommits: distinct(hops.flatMap(({ unsyncedCommit }) => unsyncedCommit ?? [])),
  };
}
