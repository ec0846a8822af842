import { original, peek, plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { isAddress } from '../network/addresses';
import type { CorosyncNode, CorosyncState } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { isOnLoopback } from './identity';

/** Returns the label that tools show for a node: its name, or else its first address. */
export function nodeLabel(node: CorosyncNode): string {
  return node.name ?? Object.values(node.addresses)[0] ?? String(node.nodeId);
}

/**
 * Whether corosync is responsive on a machine: the machine has power, and the daemon has started and is not suspended.
 */
export function isAlive<M extends Pick<Machine, 'power' | 'corosync'>>(
  machine: M | undefined,
): machine is M & { corosync: CorosyncState } {
  if (!machine || machine.corosync === null || machine.corosync.phase === 'starting') return false;
  return machine.corosync.frozenSince === null && hasPower(machine);
}

function hasPower(machine: Pick<Machine, 'power'>): boolean {
  return machine.power === 'running' || machine.power === 'stopping' || machine.power === 'booting';
}

/** A machine together with its running daemon. */
export type CorosyncMachine = Machine & { corosync: CorosyncState };

/** The parts of a machine needed to inspect its running corosync. Not for modification. */
export type Daemon = Pick<CorosyncMachine, 'name' | 'power' | 'corosync'>;

/** Returns the current state of all responsive daemons, sorted by node id and then by name. */
export function liveDaemons(world: World): Daemon[] {
  // Snapshot only the corosync state: a snapshot of a whole machine would copy its log.
  const { machines } = world;
  const daemons = Object.keys(machines).map((name) => {
    const { power, corosync } = peek(machines, name) as Machine;
    return { name, power, corosync: plain(corosync) };
  });
  return sortedLiveDaemons(daemons);
}

/**
 * Whether two daemons belong to the same cluster. Node and ring ids are no guide, since every cluster counts from 1.
 * Compares the cluster name and key or, since those may be in the middle of a change, looks for a node in both
 * nodelists.
 */
export function inSameCluster(one: Daemon, other: Daemon): boolean {
  const [own, theirs] = [peek(one.corosync, 'settings'), peek(other.corosync, 'settings')];
  if (isOnLoopback(own) || isOnLoopback(theirs)) return one.name === other.name;
  if (own.clusterName === theirs.clusterName && one.corosync.key === other.corosync.key) return true;
  return own.nodes.some((node) =>
    theirs.nodes.some((each) => each.nodeId === node.nodeId && nodeLabel(each) === nodeLabel(node)),
  );
}

/** The live daemons of one daemon's cluster, in all its partitions. */
export const clusterDaemons = (world: World, daemon: Daemon): Daemon[] =>
  liveDaemons(world).filter((each) => inSameCluster(daemon, each));

/** Returns the live daemons in the same ring as the given one, including itself. */
export function ringDaemons(world: World, machine: Daemon): Daemon[] {
  const { ring } = machine.corosync.totem;
  return clusterDaemons(world, machine).filter(({ corosync }) => {
    const theirs = corosync.totem.ring;
    return theirs.representative === ring.representative && theirs.sequence === ring.sequence;
  });
}

/** The machine of a daemon's snapshot, through which it can be changed. */
export function draftOf(world: World, { name }: Daemon): CorosyncMachine {
  return entryOf(world.machines, name) as CorosyncMachine;
}

/**
 * Returns the live daemons as they were before the current event, which avoids copying. Use it only to read state that
 * the event does not change, such as power and links while a membership message is handled.
 */
export function daemonsBeforeEvent(world: World): Daemon[] {
  return sortedLiveDaemons(Object.values(original(world).machines));
}

function sortedLiveDaemons(machines: Pick<Machine, 'name' | 'power' | 'corosync'>[]): Daemon[] {
  return machines
    .filter((machine): machine is Daemon => isAlive(machine))
    .sort((a, b) => a.corosync.nodeId - b.corosync.nodeId || (a.name < b.name ? -1 : 1));
}

/** Pacemaker takes no IP address for a name. It calls such a node by its host name, once it has met it. */
export const configuredName = (node: CorosyncNode): string | undefined =>
  node.name ?? (isAddress(nodeLabel(node)) ? undefined : nodeLabel(node));
