import { clustersOf } from '../analysis/facts/clusters';
import { findResources, primitivesIn } from '../analysis/facts/primitives';
import { type Baseline, baselineOf } from '../analysis/stress/baseline';
import type { LabPromise } from '../lab/format/model';
import { unwatched } from '../lab/grading/invariants';
import { selectorsOf, servicesNamed } from '../lab/grading/promises/services';
import type { World } from '../world/world';
import { ClusterError, noSuchName } from './cluster-error';

/** Diskless SBD fences without a resource. */
const WATCHDOG = 'watchdog';

/**
 * In a lab, a missing service or device breaks the promise. Here, a test that expects `broken` must not pass by a typing
 * error. Throws ClusterError.
 */
export async function checkPromiseNames(promise: LabPromise, world: World): Promise<void> {
  const baseline = await baselineOf(unwatched(world));

  for (const name of selectorsOf(promise)) checkService(name, baseline);
  if (promise.fencedBy !== undefined) checkFenceDevice(promise.fencedBy, baseline.world);
}

function checkService(name: string, baseline: Baseline): void {
  if (servicesNamed(baseline, name).length > 0) return;

  const ids = baseline.topology.services.map(({ id }) => id);
  const addresses = baseline.endpoints.map(({ address }) => address);
  throw new ClusterError('unknown-name', noSuchName('enabled service', name, [...new Set([...ids, ...addresses])]));
}

function checkFenceDevice(name: string, world: World): void {
  if (name === WATCHDOG || findResources(world, name)?.primitives.some((each) => each.class === 'stonith')) return;

  const names = clustersOf(world)
    .flatMap(({ cib }) => primitivesIn(cib))
    .filter((each) => each.class === 'stonith')
    .flatMap(({ id, type }) => [id, type]);
  throw new ClusterError('unknown-name', noSuchName('fence device or agent', name, [...new Set(names)]));
}
