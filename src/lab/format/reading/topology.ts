import { TOPOLOGY } from '../mistakes';
import type { Problem } from '../problem';
import type { LabFile } from '../schema';
import { planSite } from '../site/plan';
import type { Source } from './source';

/** What keeps a lab's topology from being built. */
export function topologyProblems(file: LabFile, source: Source): Problem[] {
  const { topology, world, after } = file;
  if (!topology) return [];
  if (after !== undefined || (world !== 'bare' && world !== 'ready'))
    return [source.problem([after === undefined ? 'world' : 'after'], TOPOLOGY.base())];

  return planSite(topology, world).mistakes.map(({ path, mistake }) => source.problem(['topology', ...path], mistake));
}
