/** The disks that hold the service's data. They are drawn large, below the machines. */
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import { byName } from '../../../../views/by-name';
import type { DiskView } from '../../../../views/disk-view';
import type { CopyView, OrdersView } from '../../../../views/orders/order-view';
import { rivalWriters } from '../../disks/disk-state';
import { linkBetween } from '../links';

export interface Store {
  readonly key: string;
  readonly kind: 'copy' | 'shared';
  /** The machine that has or serves it. */
  readonly machine: string;
  readonly writers: readonly string[];
  readonly disk?: DiskView;
  readonly orders?: CopyView;
}

/** `behind`: one only lacks something. `diverged`: neither can simply catch up with the other. */
export type Comparison = 'same' | 'behind' | 'diverged' | 'unknown';

const SHARED_MAX = 3;

export const writersOf = ({ users }: DiskView): string[] =>
  users.flatMap(({ machine, access }) => (access === 'mounted' || access === 'guest' ? machine : []));

export const isInDanger = (view: PublicView, disk: DiskView): boolean =>
  disk.damage !== undefined || rivalWriters(view, disk).length > 0;

/** A machine that takes orders writes them to its own copy. Without one, it writes to the only copy or to the primary. */
function shopWriters(orders: OrdersView | null, copy: CopyView | undefined, isPrimary: boolean): string[] {
  if (!orders?.shop || !copy) return [];

  const { shop, copies } = orders;
  const isRemote = (server: string) => copies.every(({ machine }) => machine !== server);
  const takesRemoteOrders = isPrimary || copies.length === 1;
  return shop.servers.filter((server) => (isRemote(server) ? takesRemoteOrders : server === copy.machine));
}

function copiesOf({ machines, orders, roles }: PublicView): Store[] {
  return Object.values(machines)
    .sort(byName)
    .flatMap(({ name, drbd = [], roles: purposes = [] }) => {
      const copy = orders?.copies.find(({ kind, machine }) => kind !== 'shared' && machine === name);
      const database = roles.copies.find(({ machine }) => machine === name);
      // A shop's database may only have the orders mounted, or have nothing to do with them.
      const isDatabaseShown = database && !orders?.shop;
      if (!copy && !isDatabaseShown && !purposes.includes('drbd')) return [];

      const isPrimary = database
        ? database.isRunning && database.role === 'primary'
        : drbd.some(({ role }) => role === 'Primary') || Boolean(copy?.users.length);
      const writers = [...(isPrimary ? [name] : []), ...shopWriters(orders, copy, isPrimary)];
      return { key: `copy ${name}`, kind: 'copy', machine: name, writers: [...new Set(writers)], orders: copy };
    });
}

function sharedDisksOf(view: PublicView): Store[] {
  const copies = view.orders?.copies.filter(({ kind }) => kind === 'shared') ?? [];
  const ordersOn = (disk: DiskView) => copies.find(({ id }) => id === disk.id);
  const isUrgent = (disk: DiskView) => ordersOn(disk) !== undefined || isInDanger(view, disk);
  // What is on a disk that nobody serves is unknown.
  const hasData = (disk: DiskView) =>
    disk.server === '' || writersOf(disk).length > 0 || disk.layers.some(({ content }) => content !== '');

  const urgent = view.disks.filter(isUrgent);
  const others = view.disks.filter((disk) => hasData(disk) && !isUrgent(disk));
  // The mirror behind a shop's LUN stands for it.
  const isMirrored = view.orders?.shop && view.orders.copies.some(({ kind }) => kind === 'mirror');
  const sharedMax = copies.length > 0 || isMirrored ? 0 : SHARED_MAX;
  const chosen = [...urgent, ...others].slice(0, Math.max(urgent.length, sharedMax));
  const disks = view.disks
    .filter((disk) => chosen.includes(disk))
    .map((disk) => ({ key: disk.id, machine: disk.server, writers: writersOf(disk), disk, orders: ordersOn(disk) }));

  const unlisted = copies
    .filter((copy) => !disks.some(({ orders }) => orders === copy))
    .map((copy) => ({
      key: copy.id,
      machine: copy.machine,
      writers: copy.users.map(({ machine }) => machine),
      orders: copy,
    }));
  return [...disks, ...unlisted].map((store) => ({ ...store, kind: 'shared' }));
}

/** Where faults are withheld, a disk's lines and signs would point at one. Only danger to data is drawn large there. */
export function storesOf(view: PublicView): Store[] {
  const stores = [...copiesOf(view), ...sharedDisksOf(view)];
  return stores.filter(({ disk, orders }) => view.policy.showsFaults || orders || (disk && isInDanger(view, disk)));
}

function hasMore(copy: CopyView, other: CopyView): boolean {
  const ids = new Set(other.written);
  return copy.written.some((id) => !ids.has(id));
}

export function compareCopies({ machines, roles }: PublicView, a: Store, b: Store): Comparison {
  if (a.kind !== 'copy' || b.kind !== 'copy') return 'unknown';

  const names = [a.machine, b.machine];
  const owners = Object.values(machines).filter(({ name }) => names.includes(name));
  const volumes = owners.flatMap(({ drbd = [] }) => drbd);
  const databases = roles.copies.filter(({ machine }) => names.includes(machine));
  if (volumes.some(({ hasDiverged }) => hasDiverged) || databases.some(({ stranded }) => stranded)) return 'diverged';

  const isMirrored =
    volumes.length > 1 &&
    volumes.every(({ disk, peers }) => disk === 'UpToDate' && peers.some((peer) => names.includes(peer)));
  const isStreaming = databases.some(({ upstream }) => upstream);

  if (a.orders && b.orders && !a.orders.unreadable && !b.orders.unreadable) {
    const ahead = [hasMore(a.orders, b.orders), hasMore(b.orders, a.orders)];
    if (ahead.every(Boolean)) return 'diverged';
    if (ahead.some(Boolean)) return 'behind';

    // Once replication has stopped, equal orders say nothing about the rest of the data.
    const hasStopped = volumes.length + databases.length > 0 && !isMirrored && !isStreaming;
    if (!hasStopped) return 'same';
  }

  if (owners.some(({ power }) => power !== 'running')) return 'unknown';
  if (volumes.some(({ sync }) => sync)) return 'behind';

  const isStreamed = isStreaming && databases[0]?.lsn === databases[1]?.lsn;
  return isMirrored || isStreamed ? 'same' : 'unknown';
}

/** `broken`: both sides are up and could reach each other, but they don't replicate. */
export function mirrorLinkOf(view: PublicView, a: Store, b: Store): 'connected' | 'broken' | undefined {
  const first = entryOf(view.machines, a.machine);
  const second = entryOf(view.machines, b.machine);
  if (b.kind !== 'copy' || !first?.drbd?.length || !second?.drbd?.length) return undefined;
  if (linkBetween(view, first, second).state !== 'up') return undefined;

  return first.drbd.every(({ peers }) => peers.includes(b.machine)) ? 'connected' : 'broken';
}
