/** The connections that a cluster needs to be able to make. */

import { weakMemoize } from '../../../kernel/memoize';
import { inPrefix } from '../../../network/addresses';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import type { Machine } from '../../../world/machine';
import { type Flow, flowTo } from '../../causes/closed-port';
import { linkPort, qnetdOf } from '../../facts/corosync';
import { addressesOn, bridgeAddresses } from '../../facts/network';
import { companionsOf } from '../../facts/relations';
import { isSocketOf } from '../../judge/listeners';
import { ofType, parameterOf, valuesOf } from '../cib/configuration';
import type { Site } from './site';

const DLM_PORT = 21064;
const REMOTE_PORT = 3121;

function memberFlows({ world, configuration }: Site, from: Machine): Flow[] {
  const { nodes = [], quorum } = from.corosync?.settings ?? {};
  const qnetd = qnetdOf(from.corosync?.settings);
  const replicas = Object.values(from.drbd ?? {}).flatMap((resource) => [resource, ...(resource.others ?? [])]);
  const remotes = configuration.services.filter(({ remoteNode }) => remoteNode);
  return [
    ...nodes.flatMap(({ addresses }) =>
      Object.entries(addresses).flatMap(([link, host]) => {
        const port = linkPort(from.corosync?.settings, link);
        return flowTo(world, from, host, { purpose: 'corosync', port, protocol: 'udp', isMutual: true });
      }),
    ),
    ...(from.dlm?.daemon ? nodes : []).flatMap(({ addresses }) =>
      flowTo(world, from, addresses['0'], { purpose: 'DLM', port: DLM_PORT, isMutual: true }),
    ),
    ...flowTo(world, from, quorum?.device ? qnetd.host : undefined, { purpose: 'corosync-qnetd', port: qnetd.port }),
    ...replicas.flatMap(({ link }) =>
      link ? flowTo(world, from, link.remote.address, { purpose: 'DRBD', port: link.remote.port, isMutual: true }) : [],
    ),
    ...(from.iscsi?.sessions ?? []).flatMap(({ portal }) =>
      flowTo(world, from, portal.address, { purpose: 'iSCSI', port: portal.port }),
    ),
    ...remotes.flatMap((remote) =>
      flowTo(world, from, parameterOf(configuration, remote, 'server') ?? remote.baseId, {
        purpose: 'pacemaker_remote',
        port: Number(parameterOf(configuration, remote, 'port') ?? REMOTE_PORT),
      }),
    ),
  ];
}

/** The interface of a machine that a virtual IP would be added to, and the machine's own address there. */
export function interfaceFor(machine: Machine, virtualIp: string) {
  return machine.network.nics
    .flatMap((nic) => nic.addresses.map((own) => ({ nic, own })))
    .find(({ own }) => own.address !== virtualIp && !own.secondary && inPrefix(virtualIp, own.address, own.prefix));
}

/** The addresses by which clients reach a server. */
export function virtualIpsOf({ configuration }: Site, server: Primitive): string[] {
  const companions = companionsOf(configuration, server, true);
  const beside = ofType(configuration, 'IPaddr2', 'IPaddr').filter(({ baseId }) => companions.has(baseId));
  return valuesOf(configuration, beside, 'ip');
}

/** The addresses of the machines outside the cluster, the hypervisor's last. */
export function outsideAddresses({ world, members }: Site): string[] {
  const guests = Object.values(world.machines).filter((machine) => !members.includes(machine));
  return [...guests.flatMap(addressesOn), ...bridgeAddresses(world)];
}

function clientFlows(site: Site, server: Primitive): Flow[] {
  const sockets = site.members.flatMap(({ network }) => network.sockets);
  const ports = new Set(sockets.filter((socket) => isSocketOf(server.agent.type, socket)).map(({ port }) => port));
  return (ports.size > 0 ? virtualIpsOf(site, server) : []).flatMap((destination) =>
    site.hostsOf(server).flatMap((to) => {
      const { nic, own } = interfaceFor(to, destination) ?? {};
      if (!nic || !own) return [];
      const sources = outsideAddresses(site).filter((address) => inPrefix(address, own.address, own.prefix));
      return sources.flatMap((source) =>
        [...ports].map((port): Flow => {
          const packet = { interface: nic.name, source, destination, protocol: 'tcp', port } as const;
          return { purpose: server.baseId, to, packet };
        }),
      );
    }),
  );
}

/** One to an address that a virtual IP has taken from a machine ends at the wrong one, whose firewall is not to blame. */
export const flowsOf = weakMemoize((site: Site): Flow[] =>
  [
    ...site.members.flatMap((machine) => memberFlows(site, machine)),
    ...site.configuration.services.flatMap((server) => clientFlows(site, server)),
  ].filter(({ packet }) => !site.clashes.some(({ address, owner }) => owner && address === packet.destination)),
);
