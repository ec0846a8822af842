import { clusterOf } from '../corosync/identity';
import { liveDaemons } from '../corosync/nodes';
import type { World } from '../world/world';

/**
 * The default targets of a fault: the running cluster's nodes (the cluster of `near`, if there are several), or else
 * all guests.
 */
export function nodesOf(world: World, near?: string): string[] {
  const daemons = liveDaemons(world);
  const one = daemons.find(({ name }) => name === near) ?? daemons[0];
  if (one)
    return daemons.filter(({ corosync }) => clusterOf(corosync) === clusterOf(one.corosync)).map(({ name }) => name);
  return Object.values(world.machines)
    .filter(({ kind }) => kind === 'guest')
    .map(({ name }) => name);
}

/** The networks that corosync uses or, without a cluster, all networks of the guests. */
export function clusterNetworks(world: World): string[] {
  const daemons = liveDaemons(world);
  const own = daemons.flatMap(({ corosync }) => Object.values(corosync.localAddresses));
  const nics = Object.values(world.machines)
    .filter(({ kind }) => kind === 'guest')
    .flatMap(({ network }) => network.nics)
    .filter(({ addresses }) => own.length === 0 || addresses.some(({ address }) => own.includes(address)));
  return [...new Set(nics.flatMap(({ network }) => network ?? []))];
}
