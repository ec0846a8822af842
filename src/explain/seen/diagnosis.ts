import type { Cause } from '../../analysis/diagnosis/cause';
import { clustersOf } from '../../analysis/facts/clusters';
import { primitivesIn } from '../../analysis/facts/primitives';
import type { Failure } from '../../lab/grading/failure';
import type { World } from '../../world/world';
import { namesIn } from '../words/tokens';

/** The cluster's own diagnosis of a failure's symptom, without what may only follow from another mistake. */
export async function diagnosisOf({ symptom, reason }: Failure, world: World): Promise<Cause[]> {
  const causes = symptom ? await (await import('../../analysis/diagnosis/index')).diagnose(world, symptom) : [];
  const primitives = clustersOf(world).flatMap(({ cib }) => primitivesIn(cib).map(({ id }) => id));
  const named = namesIn(reason.en).filter((name) => primitives.includes(name));
  const isGroup = symptom?.kind === 'resource' && !primitives.includes(symptom.resource);

  // A resource that fails is kept off nodes, and stops the others of its group. A restriction is in the configuration.
  return causes
    .filter(({ kind }) => symptom?.kind === 'restriction' || (kind !== 'banned' && kind !== 'colocated'))
    .filter(({ resource }) => !isGroup || !resource || named.length === 0 || named.includes(resource));
}
