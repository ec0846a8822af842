import type { Rack } from '../../world/rack';
import type { World } from '../../world/world';
import { declaredWorld } from './declared-world';

const SERVERS = ['node1', 'node2'];

/** Gives each server a BMC, and a power supply on each of two PDUs. The network's subnet is 10.0.0.0/24. */
export function rackOf(servers: readonly string[], network: string): Rack {
  const bmcs = servers.map((machine, at) => ({
    machine,
    network,
    address: `10.0.0.${11 + at}`,
    username: 'admin',
    password: 'centos',
  }));
  const pdus = ['10.0.0.21', '10.0.0.22'].map((address) => ({
    network,
    address,
    username: 'apc',
    password: 'apc',
    outlets: servers.map((machine) => ({ machine, on: true })),
  }));
  return { bmcs, pdus, unpowered: [] };
}

/** Two prepared servers in a rack. */
export async function rackWorld(): Promise<World> {
  const network = 'management';
  const world = await declaredWorld(
    'ready',
    {
      networks: [
        { name: 'internal', subnet: '192.168.90.0/24' },
        { name: network, subnet: '10.0.0.0/24' },
      ],
      machines: SERVERS.map((name, at) => ({ name, number: 110 + 10 * at })),
    },
    0,
  );
  return { ...world, name: 'rack', rack: rackOf(SERVERS, network) };
}
