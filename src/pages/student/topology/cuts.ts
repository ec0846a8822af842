import type { PublicView } from '../../../engine/view';
import { affects, isDropping } from './links';

/** Two sets of machines between which a network drops packets, in one direction or both. */
export type NetworkCut = readonly [readonly string[], readonly string[]];

/** A network's faults as few cuts: a partition is one, however many links it is made of. */
export function cutsOn(view: PublicView, network: string): NetworkCut[] {
  const faults = view.faults.filter(isDropping);
  if (faults.length === 0) return [];

  const names = Object.values(view.machines).flatMap(({ name, kind, nics }) =>
    kind === 'hypervisor' || nics.some((nic) => nic.network === network) ? name : [],
  );
  const peersOf = (name: string) =>
    names.filter((other) => other !== name && faults.some((fault) => affects(fault, network, name, other)));
  const mostIsolatedFirst = names
    .map((name) => ({ name, peers: peersOf(name) }))
    .sort((a, b) => b.peers.length - a.peers.length);

  const cuts: NetworkCut[] = [];
  for (const side of Map.groupBy(mostIsolatedFirst, ({ peers }) => peers.join()).values()) {
    const others = side[0]?.peers.filter((peer) => !cuts.some(([listed]) => listed.includes(peer))) ?? [];
    if (others.length > 0) cuts.push([side.map(({ name }) => name), others]);
  }
  return cuts;
}
