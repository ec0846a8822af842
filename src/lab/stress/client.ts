/** The services as a client sees them. */
import { connect, reach } from '../../network/reach';
import { ioFailure, placeOf } from '../../storage/io';
import { graftAt } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { isSocketOf } from './listeners';
import { runsOn, type Service } from './services';
import type { Topology } from './topology';

/** Where a client finds a service. */
export interface Endpoint {
  readonly service: string;
  /** The machine that the client runs on. */
  readonly client: string;
  readonly address: string;
  /** The primitive that provides the address. */
  readonly virtualIp: string;
  /** Null if the service is nothing but the address. */
  readonly port: number | null;
}

/**
 * The addresses and ports at which the services answer now. A server without a virtual IP of its own is taken to be
 * used through those on its node that have no server of their own, since that is what its clients would do.
 */
export function endpointsOf(world: World, { nodes, services }: Topology): Endpoint[] {
  const outsiders = Object.values(world.machines).filter(({ name }) => !nodes.some(({ machine }) => machine === name));
  const endpoints = nodes.flatMap((node) => {
    const machine = world.machines[node.machine] as Machine;
    const here = services.filter((service) => runsOn(machine, service));
    const portsOf = ({ primitives }: Service) =>
      machine.network.sockets
        .filter((socket) => primitives.some((each) => isSocketOf(each.type, socket)))
        .map(({ port }) => port);
    const withoutAddress = here.filter(({ primitives }) => !primitives.some(({ address }) => address));
    return here.flatMap((owner) =>
      owner.primitives.flatMap(({ id: virtualIp, address }) => {
        const client = address && outsiders.find(({ name }) => reach(world, name, address).kind === 'connected')?.name;
        if (!client) return [];
        const servers = portsOf(owner).length > 0 ? [owner] : withoutAddress;
        const served = servers.flatMap((server) => {
          const outcome = (port: number) => connect(world, client, address, port, 'tcp').kind;
          const open = portsOf(server).filter((port) => outcome(port) === 'connected');
          // A closed port beside an open one is for local use. If the firewall closes them all, that is the fault.
          const closed = server === owner ? portsOf(server).filter((port) => outcome(port) === 'prohibited') : [];
          return (open.length > 0 ? open : closed).map((port) => ({ service: server.id, port }));
        });
        return [{ service: owner.id, port: null }, ...served].map((each) => ({ ...each, client, address, virtualIp }));
      }),
    );
  });
  return [...new Map(endpoints.map((each) => [`${each.service} ${each.address} ${each.port}`, each])).values()];
}

export function answers(world: World, { client, address, port }: Endpoint): boolean {
  const way = port === null ? reach(world, client, address) : connect(world, client, address, port, 'tcp');
  return way.kind === 'connected';
}

/** Whether the file systems of a service on this machine can be used. */
export function hasStorage(world: World, machine: Machine, { primitives }: Service): boolean {
  return primitives.every(({ directory }) => {
    const device = directory && graftAt(machine, directory.replace(/(.)\/+$/, '$1'))?.volume;
    const volume = device ? machine.volumes?.[device] : undefined;
    if (!device || !volume?.disk) return true;
    return !volume.failure && !volume.waiting && !ioFailure(placeOf(world, machine, device), 'read');
  });
}
