/** The Debian systems on which the recordings were made. Replays, tests and `quorate run` start from them; the page does not. */
import { seedRandom } from '../../../kernel/random';
import { offerPackages } from '../../../programs/families';
import type { World } from '../../../world/world';
import { booted } from '../assemble';
import { startWorld } from '../worlds';
import { clusterWorld } from './cluster';
import { withDatabases } from './databases';
import { agentsWorld, hostsWorld, hypervisorWorld } from './guests';

const BUILDERS = new Map<string, () => World | Promise<World>>([
  ['recording', clusterWorld],
  ['agents', () => booted(withDatabases(agentsWorld(), 'node1'), ['kvmhost', 'node1'])],
  ['kvmhost', () => booted(hypervisorWorld(), ['kvmhost'])],
  ['hosts', () => booted(withDatabases(hostsWorld(), 'node4'), ['kvmhost', 'node1', 'node2', 'node4'])],
]);

const cache = new Map<string, Promise<World>>();

/** A recording world, or else the start world of that name. Throws UnknownWorldError. */
export async function namedWorld(name: string, seed: number): Promise<World> {
  const build = BUILDERS.get(name);
  if (!build) return startWorld(name, seed);
  const world = cache.get(name) ?? offerPackages().then(build);
  cache.set(name, world);
  return { ...(await world), random: seedRandom(seed) };
}
