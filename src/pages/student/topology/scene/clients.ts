import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { ClientView } from '../../../../views/cluster-view';
import type { ShopView } from '../../../../views/orders/order-view';
import { affects, isDropping } from '../links';
import { networkOfAddress } from './networks';
import type { Store } from './stores';

/** A person who uses the service. */
export interface Client {
  readonly key: string;
  /** What its caption tells of. Of two people at one address, only the first has it. */
  readonly probe?: ClientView;
  /** Unknown for customers, who use no address. */
  readonly network?: string | null;
  /** The machines that its line leads to. */
  readonly targets: readonly string[];
  readonly isServed: boolean;
  /** It gets answers, but they are errors, nothing can be written, or an agent's server can't be tried. */
  readonly isDoubtful?: boolean;
  /** A ping is answered, and no service was tried. */
  readonly isOnlyPinged?: boolean;
  /** The machine that it stands above, in a row. */
  readonly home?: string;
}

/** Further virtual IPs are in the list. */
const SHOWN_MAX = 2;

/** A machine keeps its address when its cable is pulled, but no client gets to it. */
function isReachable(view: PublicView, { address, client }: ClientView, holder: string): boolean {
  const network = networkOfAddress(view, address) ?? '';
  const isPlugged = entryOf(view.machines, holder)?.nics.some((nic) => nic.network === network && nic.plugged);
  return (
    Boolean(isPlugged) && !view.faults.some((fault) => isDropping(fault) && affects(fault, network, client, holder))
  );
}

export function clientOf(view: PublicView, probe: ClientView): Client {
  const { address, holders } = probe;
  const servedBy = probe.cachedBy ?? probe.servedBy;
  const rivals = holders.filter((name) => name === servedBy || isReachable(view, probe, name));
  const served = rivals.length > 1 ? rivals : [servedBy ?? ''];
  const targets = servedBy === null ? holders : served;
  const network = networkOfAddress(view, address);
  const isDoubtful = probe.cachedBy !== undefined || probe.isUnverified || probe.hasErrorPage;
  const isOnlyPinged = probe.port === null && !probe.isPingEnough;
  return { key: address, probe, network, targets, isServed: servedBy !== null, isDoubtful, isOnlyPinged };
}

/** Customers write to the disk, so they need no virtual IP. */
function customersOf({ orders }: PublicView, stores: readonly Store[]): Client[] {
  if (!orders || orders.customers === 'lab') return [];

  const targets = stores.flatMap((store) => (store.orders ? store.writers : []));
  return [{ key: 'customers', targets, isServed: targets.length > 0 && !orders.costs.isWaiting }];
}

/** Where two machines have the shop's address, each has a customer of its own. */
function shopCustomersOf(view: PublicView, { address, servers, failure }: ShopView): Client[] {
  const holders = [...servers, ...(failure?.machine ? [failure.machine] : [])].sort();
  const customer = { key: address, network: networkOfAddress(view, address), targets: holders, isServed: !failure };
  if (holders.length !== 2) return [customer];

  return holders.map((home) => ({
    ...customer,
    key: `${address} ${home}`,
    targets: [home],
    isServed: servers.includes(home),
    home,
  }));
}

/** One person for each address, those without an answer first. Where two machines can serve one address, each has its own. */
export function clientsOf(view: PublicView, stores: readonly Store[]): Client[] {
  if (view.orders?.shop) return shopCustomersOf(view, view.orders.shop);

  const all = view.clients.length > 0 ? view.clients.map((probe) => clientOf(view, probe)) : customersOf(view, stores);
  if (all.length > SHOWN_MAX) return all.sort((a, b) => Number(a.isServed) - Number(b.isServed)).slice(0, SHOWN_MAX);

  const [only, second] = all;
  if (!only || second) return all;

  const mirror = stores.flatMap(({ kind, machine, orders }) => (kind === 'copy' && orders ? machine : []));
  const homes = mirror.length === 2 && view.orders?.customers !== 'lab' ? mirror : only.targets;
  if (homes.length !== 2) return all;

  return homes.map((home, at) => ({
    ...only,
    ...(at > 0 && { key: `${only.key} ${home}`, probe: undefined }),
    targets: only.targets.includes(home) ? [home] : only.targets,
    home,
  }));
}
