/** HAProxy on each machine that has it, and the machines that it passes requests to. */
import { readFileIfThere } from '../machine/files';
import { processesOf } from '../machine/process-records';
import { listenerAt } from '../network/sockets';
import { inOrder } from '../servers/frontend/proxy';
import { recall } from '../servers/frontend/server';
import type { HaproxyConfig } from '../servers/haproxy/config';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { HAPROXY_CONF } from './machine-roles';
import type { BackendView, ProxyView } from './role-view';

interface Server {
  readonly name: string;
  readonly address: string;
  readonly port: number;
  readonly isUp?: boolean;
  readonly isSpare?: boolean;
}

/** A server without a port gets its requests on the port that the client has used. */
function serversIn({ proxies }: HaproxyConfig): Server[] {
  return proxies.flatMap(({ name, binds, servers }) => {
    const frontend = proxies.find(
      ({ defaultBackend, routes }) => defaultBackend === name || routes.some(({ backend }) => backend === name),
    );
    const clientPort = (binds[0] ?? frontend?.binds[0])?.port ?? 0;

    const tried = inOrder(
      servers.filter(({ isUp }) => isUp),
      0,
    );
    const used = tried.filter(({ backup }, at) => !backup || at === 0);
    return servers.map((server) => ({
      ...server,
      port: server.port || clientPort,
      isSpare: server.isUp && !used.includes(server),
    }));
  });
}

function runningProxy(machine: Machine): { servers: Server[]; isHung: boolean } | undefined {
  for (const { pid, command, state } of processesOf(machine)) {
    const config = /^\S*haproxy\b/.test(command) ? recall<HaproxyConfig>(machine, pid) : undefined;
    if (config) return { servers: serversIn(config), isHung: state === 'T' };
  }
  return undefined;
}

/** The file may not be valid yet, so this reads only its `server` lines. */
function configuredServers(machine: Machine): Server[] {
  const lines = (readFileIfThere(machine, HAPROXY_CONF) ?? '').matchAll(
    /^[ \t]*server[ \t]+(\S+)[ \t]+([\d.]+):(\d+)/gm,
  );
  return [...lines].map(([, name = '', address = '', port]) => ({ name, address, port: Number(port) }));
}

/** A machine that is off has no addresses, but HAProxy's servers are usually named after their machines. */
function backendOf(machines: readonly Machine[], { name, address, port, isUp, isSpare }: Server): BackendView[] {
  const hasAddress = ({ network }: Machine) =>
    network.nics.some(({ addresses }) => addresses.some((each) => each.address === address));
  const owner = machines.find(hasAddress) ?? machines.find((each) => each.power !== 'running' && each.name === name);
  if (!owner) return [];

  const isListening = owner.power === 'running' && listenerAt(owner, address, port, 'tcp') !== undefined;
  return [{ machine: owner.name, isListening, isUp: isUp ?? null, ...(isSpare && { isSpare }) }];
}

/** Only proxies with a backend on another machine: the package's own example has none. */
export function proxiesIn(world: World): ProxyView[] {
  const machines = Object.values(world.machines);

  return machines.flatMap((machine) => {
    const running = runningProxy(machine);
    const others = machines.filter((each) => each !== machine);
    const all = (running?.servers ?? configuredServers(machine)).flatMap((server) => backendOf(others, server));
    // A machine can be several servers. One that works stands for it.
    const backends = [...Map.groupBy(all, (each) => each.machine).values()].map(
      (same) =>
        same.find(({ isUp, isSpare }) => isUp && !isSpare) ??
        same.find(({ isUp, isListening }) => isUp ?? isListening) ??
        same[0],
    );
    const isRunning = machine.power === 'running' && running !== undefined && !running.isHung;
    return backends.length > 0 ? { machine: machine.name, isRunning, backends } : [];
  });
}
