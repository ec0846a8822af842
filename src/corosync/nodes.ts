import { original, peek, plain } from '../kernel/plain';
import type { CorosyncNode, CorosyncState } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';

/** A node as tools call it: its name, else its first address. */
export function nodeLabel(node: CorosyncNode): string {
  return node.name ?? Object.values(node.addresses)[0] ?? String(node.nodeId);
}

/** Whether a machine's daemon takes part in anything: the machine has power and the process runs. */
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

/** A running daemon, to look at. */
export type Daemon = Pick<CorosyncMachine, 'name' | 'power' | 'corosync'>;

/** All daemons that take part, as they are now, ascending by node id, then by name. */
export function liveDaemons(world: World): Daemon[] {
  // Not the whole machines: a log that has just grown would be copied.
  const { machines } = world;
  const daemons = Object.keys(machines).map((name) => {
    const { power, corosync } = peek(machines, name) as Machine;
    return { name, power, corosync: plain(corosync) };
  });
  return ordered(daemons);
}

/**
 * Ids of nodes and rings tell nothing: every cluster counts from 1. Name and key do, and a node that both list does while
 * those are being changed.
 */
export function areOneCluster(one: CorosyncState, other: CorosyncState): boolean {
  const [own, theirs] = [peek(one, 'settings'), peek(other, 'settings')];
  if (own.clusterName === theirs.clusterName && one.key === other.key) return true;
  return own.nodes.some((node) =>
    theirs.nodes.some((each) => each.nodeId === node.nodeId && nodeLabel(each) === nodeLabel(node)),
  );
}

/** The live daemons of one daemon's cluster, in all its partitions. */
export const clusterDaemons = (world: World, { corosync }: Daemon): Daemon[] =>
  liveDaemons(world).filter((each) => areOneCluster(corosync, each.corosync));

/**
 * All of them as the present event found them, which costs nothing: for those who look at what this event doesn't change, as
 * membership messages don't change power and links.
 */
export function daemonsBefore(world: World): Daemon[] {
  return ordered(Object.values(original(world).machines));
}

function ordered(machines: Pick<Machine, 'name' | 'power' | 'corosync'>[]): Daemon[] {
  return machines
    .filter((machine): machine is Daemon => isAlive(machine))
    .sort((a, b) => a.corosync.nodeId - b.corosync.nodeId || (a.name < b.name ? -1 : 1));
}
