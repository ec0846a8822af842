/** The configuration review: weaknesses that can be read from a cluster without trying anything. See docs/review.md. */
import type { World } from '../../world/world';
import { clustersOf } from '../facts/clusters';
import { reviewCib } from './cib';
import type { Review } from './rule';

export type { Review, ReviewFinding } from './rule';
export { RULE_IDS, type RuleId } from './rule-ids';
export { reviewCib };

/** Applies every rule to the running cluster. Without one, no rule is applied. */
export function reviewCluster(world: World): Review {
  const [cluster] = clustersOf(world);
  return cluster ? reviewCib(cluster.cib, world.epoch + world.now) : { rules: [], findings: [] };
}
