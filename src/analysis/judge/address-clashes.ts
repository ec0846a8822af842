/** Virtual IPs whose address is also another resource's or a machine's. */

import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { type Cluster, clustersOf } from '../facts/clusters';
import { bridgeAddresses } from '../facts/network';
import { selectedResources } from '../facts/selected-resources';
import { configurationOf } from './services';

export interface AddressClash {
  readonly address: string;
  readonly resources: readonly string[];
  /** The machine whose own address it is. */
  readonly owner?: string;
  readonly text: Translated;
}

/** The interfaces that have an address now. The loopback is none of them: a load balancer's servers share one there. */
const holdersOf = ({ machines }: World, address: string) =>
  Object.values(machines)
    .filter(({ power }) => power === 'running')
    .flatMap(({ name, network }) =>
      network.nics.flatMap((nic) =>
        nic.addresses.flatMap((each) =>
          each.address === address && nic.network !== null
            ? { machine: name, network: nic.network, isOwn: each.origin !== 'manual' }
            : [],
        ),
      ),
    );

const networksOf = ({ nodes }: Cluster) =>
  nodes.flatMap(({ machine }) => machine.network.nics.map((nic) => nic.network));

function takenFromMachine(world: World, cluster: Cluster, address: string, resources: string[]): AddressClash[] {
  const networks = networksOf(cluster);
  const own = holdersOf(world, address).find(({ isOwn, network }) => isOwn && networks.includes(network));
  const owner = own?.machine ?? (bridgeAddresses(world).includes(address) ? 'host' : undefined);
  if (owner === undefined) return [];

  const names = resources.join(', ');
  const text = {
    ko: `주소가 충돌합니다. ${names} 리소스의 ${address} 주소는 ${owner} 머신 자신의 주소입니다.`,
    en: `Address conflict: ${address} is set for ${names}, but it is ${owner}'s own address.`,
  };
  return [{ address, resources, owner, text }];
}

/** Sites may configure one address twice, if only one has it at a time or their networks are separate. */
function runningTwice(world: World, address: string, configured: readonly string[]): AddressClash[] {
  const holders = holdersOf(world, address);
  const running = configured.map((id) => {
    const machines = selectedResources(world, id)[0]?.machines ?? [];
    return { id, networks: holders.filter(({ machine }) => machines.includes(machine)).map(({ network }) => network) };
  });
  const resources = running
    .filter((one) => running.some((other) => other !== one && other.networks.some((net) => one.networks.includes(net))))
    .map(({ id }) => id);
  if (resources.length === 0) return [];

  const names = resources.join(', ');
  const text = {
    ko: `주소가 충돌합니다. ${names} 리소스가 같은 ${address} 주소로 실행됩니다.`,
    en: `Address conflict: ${names} run with the same address, ${address}.`,
  };
  return [{ address, resources, text }];
}

export function clashesIn(world: World, cluster: Cluster): AddressClash[] {
  // One that is disabled may be waiting for a machine to give its address up.
  const virtualIps = configurationOf(cluster.cib)
    .services.flatMap(({ isDisabled, primitives }) => (isDisabled ? [] : primitives))
    .flatMap(({ id, address }) => (address === undefined ? [] : { id, address }));

  return [...Map.groupBy(virtualIps, ({ address }) => address)].flatMap(([address, alike]) => {
    const ids = alike.map(({ id }) => id);
    const taken = takenFromMachine(world, cluster, address, ids);
    return taken.length > 0 || ids.length < 2 ? taken : runningTwice(world, address, ids);
  });
}

export const addressClashes = (world: World): AddressClash[] =>
  clustersOf(world).flatMap((cluster) => clashesIn(world, cluster));
