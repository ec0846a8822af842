import type { PublicView } from '../../../../engine/view';
import { clusterNetwork } from '../../../shared/state/cluster';
import { cabledNics } from '../layout/ports';

const numberOf = (address: string) => address.split('.').reduce((total, part) => total * 256 + Number(part), 0);

/** An IPv6 address matches only itself. */
function isInSubnet(address: string, cidr: string): boolean {
  const [own = '', prefix] = cidr.split('/');
  const size = 2 ** (32 - Number(prefix));
  return own === address || Math.floor(numberOf(own) / size) === Math.floor(numberOf(address) / size);
}

/** The network over which a client reaches an address. */
export function networkOfAddress(view: PublicView, address: string): string | null {
  const nics = Object.values(view.machines).flatMap((machine) => machine.nics);
  const nic = nics.find(({ network, addresses }) => network && addresses.some((cidr) => isInSubnet(address, cidr)));
  return nic?.network ?? clusterNetwork(view);
}

/** The networks that have cables: those that the cluster, its clients, its disks or its fencing depend on, and the rest. */
export function networksOf(view: PublicView): { needed: string[]; others: string[] } {
  const guests = Object.values(view.machines).filter(({ kind }) => kind === 'guest');
  const management = guests.flatMap(({ hardware }) => hardware?.bmc?.network ?? []);
  const cabled = new Set([...guests.flatMap(cabledNics).map(({ network }) => network), ...management]);

  const used = new Set([
    ...guests.flatMap(({ rings = [] }) => rings),
    clusterNetwork(view),
    ...view.clients.map(({ address }) => networkOfAddress(view, address)),
    ...view.disks.map(({ network }) => network),
    ...management,
  ]);
  const exists = (name: string | null): name is string =>
    name !== null && cabled.has(name) && Object.hasOwn(view.networks, name);
  return { needed: [...used].filter(exists), others: [...cabled].filter((name) => exists(name) && !used.has(name)) };
}
