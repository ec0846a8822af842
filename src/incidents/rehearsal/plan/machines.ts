/** The machines of a copy, with their networks and their corosync.conf. */

import { isAddressAgent } from '../../../agents/stand-ins/address';
import type { CorosyncConfig } from '../../../corosync/config';
import { KNET_HOSTS } from '../../../corosync/link-problems';
import { isAddress } from '../../../network/addresses';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { Node } from '../../../pacemaker/scheduler/model/resource';
import type { Rehearsal, RehearsalMachine } from '../../../world/rehearsal';
import type { Secrets } from '../../secrets';
import { NODES_MAX, RehearsalError } from '../refusals';
import { agentAttributesOf } from './behaviour';
import { corosyncConfOf, type ListedNode, nodeListOf, quorumDeviceOf } from './corosync';
import { NetworkPlan } from './networks';
import { machineNamer, membersOf, remotesOf, stateOf } from './nodes';
import { checkNodeName } from './read-cib';

export interface MachinePlan extends Pick<Rehearsal, 'machines' | 'networks' | 'gateway' | 'corosyncConf'> {
  /** corosync's id of each member. */
  readonly ids: ReadonlyMap<string, number>;
  /** The links whose addresses had to be replaced. */
  readonly readdressed: readonly number[];
  /** Virtual IPs and addresses of remote nodes that no network of the copy has. */
  readonly unrouted: readonly string[];
}

export function planMachines(cluster: Cluster, config: CorosyncConfig, name: string, secrets: Secrets): MachinePlan {
  const members = membersOf(cluster);
  const remotes = remotesOf(cluster);
  const listed = nodeListOf(config, members);
  const ids = idsOf(listed, members);
  if (ids.size + remotes.length > NODES_MAX) throw new RehearsalError('too-many-nodes', ids.size + remotes.length);
  const parametersOf = ({ connection }: Node) => connection && cluster.parameters(connection, null);
  const serverOf = (node: Node) => parametersOf(node)?.get('server') ?? node.name;
  const device = quorumDeviceOf(config);
  const given = [
    ...listed.flatMap(({ addresses }) => Object.values(addresses)),
    ...remotes.map(serverOf),
    device ?? [],
  ].flat();
  for (const each of [...ids.keys(), ...remotes.map((node) => node.name), ...given]) checkNodeName(each, secrets);

  const virtualIps = virtualIpsOf(cluster);
  const plan = new NetworkPlan([...given, ...virtualIps].filter(isAddress));
  const nameFor = machineNamer();
  const names = new Map([...ids.keys(), ...remotes.map((node) => node.name)].map((node) => [node, nameFor(node)]));
  const machineOf = (node: string) => names.get(node) as string;
  const links = [...new Set(listed.flatMap(({ addresses }) => Object.keys(addresses).map(Number)))].sort();
  const readdressed = links.filter(
    (link) => !plan.addLink(link, new Map(listed.map((node) => [machineOf(node.name), node.addresses[link] ?? '']))),
  );
  if (links.length === 0) throw new RehearsalError('bad-corosync', 'no node has a ring0_addr');
  const unrouted = [
    ...remotes
      .filter((node) => isAddress(serverOf(node)) && !plan.addAddress(serverOf(node), machineOf(node.name)))
      .map(serverOf),
    ...virtualIps.filter((address) => !plan.addAddress(address)),
  ];

  const machine = (
    kind: RehearsalMachine['kind'],
    node: string,
    own: string,
    aliases: [string, number][],
  ): RehearsalMachine => {
    const addresses = plan.addressesOf(own);
    const recorded = kind === 'quorum-device' ? undefined : cluster.node(node);
    const port = recorded && Number(parametersOf(recorded)?.get('port'));
    const hosts = new Map([[node, 0] as const, ...aliases].filter(([alias]) => !isAddress(alias)));
    return {
      name: own,
      kind,
      node,
      state: recorded ? stateOf(cluster, recorded) : kind === 'member' ? 'stopped' : 'online',
      addresses,
      hosts: [...hosts].map(([alias, network]) => ({ name: alias, address: addresses[network] as string })),
      ...(port ? { port } : {}),
      attributes: recorded ? agentAttributesOf(cluster, recorded) : {},
    };
  };
  const aliasesOf = (node: string) =>
    Object.entries(listed.find((each) => each.name === node)?.addresses ?? {}).map(
      ([link, alias]): [string, number] => [alias, links.indexOf(Number(link))],
    );
  const arbiter = device === undefined ? undefined : machine('quorum-device', device, nameFor('qdevice'), []);
  const nodelist = listed.map((node) => {
    const own = plan.addressesOf(machineOf(node.name));
    const addresses = aliasesOf(node.name).map(([alias, at]) => [links[at], isAddress(alias) ? own[at] : alias]);
    return { ...node, nodeId: ids.get(node.name) as number, addresses: Object.fromEntries(addresses) };
  });
  const newIds = new Map(listed.map((node) => [node.nodeId, ids.get(node.name) as number]));
  const deviceHost = arbiter && (arbiter.hosts[0]?.name ?? arbiter.addresses[0]);
  const { networks } = plan;
  const served = virtualIps.find((address) => !unrouted.includes(address));
  return {
    machines: [
      ...[...ids.keys()].map((node) => machine('member', node, machineOf(node), aliasesOf(node))),
      ...remotes.map((node) => machine('remote', node.name, machineOf(node.name), [[serverOf(node), 0]])),
      ...(arbiter ? [arbiter] : []),
    ],
    networks,
    gateway: plan.gatewayOf(served ?? networks[0]?.address ?? ''),
    corosyncConf: corosyncConfOf(config, name, nodelist, newIds, deviceHost),
    ids,
    readdressed,
    unrouted,
  };
}

/** Older transports make a node's id from its address, which is too large for knet. Tie-breakers need their order kept. */
function fittedToKnet<T extends { readonly nodeId: number }>(nodes: readonly T[]): T[] {
  const ids = nodes.map(({ nodeId }) => nodeId).toSorted((a, b) => a - b);
  const large = ids.filter((id) => id >= KNET_HOSTS);
  const first = (ids.findLast((id) => id < KNET_HOSTS) ?? 0) + 1;

  return nodes.map((node) =>
    node.nodeId < KNET_HOSTS ? node : { ...node, nodeId: first + large.indexOf(node.nodeId) },
  );
}

function idsOf(listed: readonly ListedNode[], members: readonly Node[]): Map<string, number> {
  const unlisted = members.filter(({ name }) => !listed.some((node) => node.name === name));
  const wanted = fittedToKnet([...listed, ...unlisted.map(({ name, id }) => ({ name, nodeId: Number(id) || 0 }))]);
  const taken = new Set(wanted.map(({ nodeId }) => nodeId));
  const ids = new Map<string, number>();
  for (const { name, nodeId } of wanted) {
    let id = nodeId;
    if (id <= 0 || [...ids.values()].includes(id)) for (id = 1; taken.has(id);) id++;
    taken.add(id);
    ids.set(name, id);
  }
  return ids;
}

const virtualIpsOf = (cluster: Cluster): string[] => [
  ...new Set(
    cluster.all.flatMap((each) =>
      each.kind === 'primitive' && isAddressAgent(each.agent.type)
        ? (cluster.parameters(each, null).get('ip') ?? [])
        : [],
    ),
  ),
];
