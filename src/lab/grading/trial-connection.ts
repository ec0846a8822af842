/** Opens a TCP connection in a copy of the world, as one would with `nc -l` at one end and `nc` at the other. */
import { machinesWith } from '../../analysis/judge/endpoints';
import { connect, reach } from '../../network/reach';
import { routeTo } from '../../network/routes';
import type { Machine } from '../../world/machine';
import type { ListeningSocket, Nic } from '../../world/network';
import type { World } from '../../world/world';

/** The cluster starts a server only where the service runs, so the trial brings its own. */
function withListener(server: Machine, port: number): Machine {
  const socket: ListeningSocket = {
    protocol: 'tcp',
    address: '*',
    port,
    process: 'nc',
    pid: 0,
    fd: 3,
    unit: 'nc.service',
  };
  return { ...server, network: { ...server.network, sockets: [...server.network.sockets, socket] } };
}

/** A client without a firewall on the network of `nic`. The prefix 0 lets it reach the server from any subnet. */
function standInClient(server: Machine, nic: Nic, address: string): Machine {
  const nics = [{ ...nic, addresses: nic.addresses.slice(0, 1).map((own) => ({ ...own, address, prefix: 0 })) }];
  const network = { ...server.network, nics, routes: [], firewall: null, tables: undefined };
  return { ...server, name: 'trial client', kind: 'guest', network };
}

/**
 * Connects from the machine that has the address `from`, or else from a stand-in. `server` replaces the machine of its name.
 * Injected faults are left out, since they are no part of a configuration.
 */
export function tryConnection(
  world: World,
  server: Machine,
  from: string,
  port: number,
): 'connected' | 'blocked' | 'unreachable' {
  const hop = server.power === 'running' && routeTo(world, server, from);
  if (!hop) return 'unreachable';

  const holder = machinesWith(world, from).find(({ name, power }) => name !== server.name && power === 'running');
  const client = holder ?? standInClient(server, hop.nic, from);
  const machines = { ...world.machines, [server.name]: withListener(server, port), [client.name]: client };
  const copy = { ...world, machines, faults: [] };
  if (reach(copy, client.name, hop.source).kind !== 'connected') return 'unreachable';
  return connect(copy, client.name, hop.source, port, 'tcp').kind === 'connected' ? 'connected' : 'blocked';
}
