import { liveCib } from '../../pacemaker/cib/live';
import { hasJoined } from '../../pacemaker/cib/node-state';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { childNamed, descendant } from '../../xml/walk';

/** A cluster partition, as its best informed member sees it. */
export interface Cluster {
  /** That member: the DC, if there is one. */
  readonly machine: Machine;
  readonly cib: Element;
  readonly nodes: readonly ClusterNode[];
}

export interface ClusterNode {
  /** Its name in the cluster, such as `node1.example.com`. */
  readonly name: string;
  readonly machine: Machine;
  readonly online: boolean;
}

export const shortName = (name: string): string => name.replace(/\..*/, '');

/** Debian's package starts such a cluster of one, and calls its node `node1` on every machine. */
const isOnLoopback = ({ corosync }: Machine) => corosync?.localAddresses[0] === '127.0.0.1';

/** The machine behind a node name or machine name. */
export function machineOfNode(world: World, name: string): Machine | undefined {
  const machines = Object.values(world.machines);
  return (
    machines.find((machine) => machine.pacemaker?.nodeName === name && !isOnLoopback(machine)) ??
    machines.find(({ hostname }) => hostname === name) ??
    machines.find(({ hostname }) => shortName(hostname) === shortName(name)) ??
    machines.find((machine) => machine.name === shortName(name)) ??
    machines.find(({ pacemaker }) => pacemaker?.nodeName === name)
  );
}

const isDc = ({ pacemaker }: Machine) => pacemaker !== null && pacemaker.controller.dc === pacemaker.nodeName;
const rank = (machine: Machine) => 2 * Number(machine.corosync?.quorum.quorate === true) + Number(isDc(machine));

/** Every partition in which Pacemaker runs, those with quorum first. */
export function clustersOf(world: World): Cluster[] {
  const running = Object.values(world.machines).filter(
    ({ power, pacemaker }) => power === 'running' && !pacemaker?.remote,
  );
  const clusters: Cluster[] = [];
  for (const machine of running.sort((a, b) => rank(b) - rank(a))) {
    const cib = liveCib(machine);
    const isCovered = clusters.some(({ nodes }) => nodes.some((node) => node.online && node.machine === machine));
    if (cib && (isDc(machine) || !isCovered)) clusters.push({ machine, cib, nodes: nodesOf(world, machine, cib) });
  }
  return clusters;
}

/** The entries of a CIB's `nodes` section, and whether each has joined. */
export function listedNodes(cib: Element): { name: string; online: boolean; isRemote: boolean }[] {
  const states = childNamed(cib, 'status')?.children ?? [];
  return (descendant(cib, 'configuration', 'nodes')?.children ?? []).map(({ attributes: { uname = '', type } }) => {
    const online = hasJoined(states.find(({ attributes }) => attributes.uname === uname));
    return { name: uname, online, isRemote: type === 'remote' };
  });
}

/** A name need not be unique among clusters, so the member's own comes first. */
const nodesOf = (world: World, member: Machine, cib: Element): ClusterNode[] =>
  listedNodes(cib).flatMap(({ name, online, isRemote }) => {
    const machine = !isRemote && (member.pacemaker?.nodeName === name ? member : machineOfNode(world, name));
    return machine ? { name, machine, online } : [];
  });

/** The cluster that has a node, which is given by its node name or machine name. */
export function findNode(world: World, name: string): { cluster: Cluster; node: ClusterNode } | undefined {
  const machine = machineOfNode(world, name);
  for (const cluster of clustersOf(world)) {
    // A CIB may still list the machine under an earlier name.
    const entries = cluster.nodes.filter((each) => each.machine === machine);
    const node = entries.find((each) => each.name === machine?.pacemaker?.nodeName) ?? entries[0];
    if (node) return { cluster, node };
    const remote = machine?.pacemaker?.remote && machine.pacemaker;
    if (remote && cluster.nodes.some((each) => each.machine.name === remote.remote?.host))
      return { cluster, node: { name: remote.nodeName, machine, online: true } };
  }
  return undefined;
}

/** A cluster property; empty if it isn't set. */
export function propertyOf(cib: Element, name: string): string {
  const pairs = descendant(cib, 'configuration', 'crm_config')?.children.flatMap(({ children }) => children);
  return pairs?.find(({ attributes }) => attributes.name === name)?.attributes.value ?? '';
}

/** No cluster is computing or running a transition. Just after a command, the DC hasn't been notified of it yet. */
export const isIdle = ({ machines, queue }: World): boolean =>
  Object.values(machines).every(({ pacemaker }) => {
    // A remote node has no controller of its own.
    if (!pacemaker || pacemaker.remote) return true;
    const { state, abortReason } = pacemaker.controller;
    return (state === 'S_IDLE' || state === 'S_NOT_DC') && abortReason === null;
  }) && !queue.some(({ type }) => type === 'pacemaker.cib-changed');
