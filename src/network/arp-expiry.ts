/** Packets to a neighbour behind a cut vanish only until its ARP entry expires. After that there is no route to it. */
import { entryOf } from '../kernel/records';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { droppedSince } from './faults';
import { holdersOf } from './reach';
import { routeTo } from './routes';

/** Linux draws an entry's lifetime at random, and then probes. On the recorded nodes, both together took this long. */
const ENTRY_LIFETIME_MS = 27_000;

/**
 * The time left until a machine cannot resolve the next hop to an address, or Infinity if no cut leads to that. Only
 * the incoming direction matters, because the neighbour's own requests keep its entry alive.
 */
export function untilArpExpires(world: World, from: string, address: string): Millis {
  const machine = entryOf(world.machines, from);
  const hop = machine && routeTo(world, machine, address);
  const network = hop?.nic.network ? entryOf(world.networks, hop.nic.network) : undefined;
  if (!hop || !network) return Infinity;

  const cuts = holdersOf(world, network, hop.gateway ?? address).map(({ machine: { name } }) =>
    name === from ? Infinity : (droppedSince(world, network.name, name, from) ?? Infinity),
  );
  return cuts.length === 0 ? Infinity : Math.max(0, Math.max(...cuts) + ENTRY_LIFETIME_MS - world.now);
}
