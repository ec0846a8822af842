import { parseIpv4 } from '../../network/addresses';
import type { Machine } from '../../world/machine';
import type { Network } from '../../world/network';
import type { World } from '../../world/world';

export interface NetworkFacts {
  readonly active: boolean;
  readonly autostart: boolean;
  readonly isolated: boolean;
  /** The hypervisor's address with its prefix length; empty if it has none. */
  readonly address: string;
}

export function networkFacts({ active, autostart, address, forward }: Network): NetworkFacts {
  return { active, autostart, isolated: forward === 'none', address: address ?? '' };
}

/** Whether a network's DHCP server could lease this address. */
export function mayLease(network: Network | undefined, address: string): boolean {
  const [first = 0, wanted = 0, last = 0] = [network?.dhcp?.first, address, network?.dhcp?.last].map(
    (text) => parseIpv4(text ?? '') ?? 0,
  );
  return (first <= wanted && wanted <= last) || (network?.reserved ?? []).some(({ ip }) => ip === address);
}

export const addressesOn = ({ network }: Machine): string[] =>
  network.nics.flatMap(({ addresses }) => addresses.map(({ address }) => address));

export const bridgeAddresses = ({ networks }: World): string[] =>
  Object.values(networks).flatMap(({ address }) => address?.split('/')[0] ?? []);
