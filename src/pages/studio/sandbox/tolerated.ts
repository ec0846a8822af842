import { clustersOf } from '../../../analysis/facts/clusters';
import { weaknessesLeft } from '../../../lab/grading/weaknesses';
import type { World } from '../../../world/world';
import type { Step } from '../script-text';
import type { Tolerated } from './proposal';
import { solvedBy } from './proposals';

/** The weaknesses that the solution itself leaves. Without a cluster there is nothing to test, so students needn't. */
export async function proposeTolerated(start: World, steps: readonly Step[]): Promise<Tolerated> {
  if (steps.length === 0) return [];
  const solved = await solvedBy(steps, start);
  return clustersOf(solved).length === 0 ? 'all' : weaknessesLeft(start, solved);
}
