import { baselineOf } from '../analysis/stress/baseline';
import type { Pause } from '../kernel/runtime';
import type { LabPromise } from '../lab/format/model';
import { unwatched } from '../lab/grading/invariants';
import { judgePromise } from '../lab/grading/promises';
import { selectorsOf, servicesNamed } from '../lab/grading/promises/services';
import type { Language } from '../text/translated';
import type { World } from '../world/world';
import type { ClusterPromise, Judgement } from './api';
import { ClusterError, noSuchName } from './cluster-error';
import { readPromise } from './read-promise';

/** Throws ClusterError. */
export async function judge(world: World, given: ClusterPromise, language: Language, pause: Pause): Promise<Judgement> {
  const promise = readPromise(given, world);

  const passedTrials: string[] = [];
  const { isWorse, isUnjudged, detail } = await judgePromise(promise, world, true, async (passed) => {
    if (passed) passedTrials.push(passed.title[language]);
    await pause();
  });

  const account = { text: detail[language], passedTrials };
  if (!isWorse) return { verdict: 'kept', ...account };
  if (isUnjudged) return { verdict: 'unjudged', ...account };

  await checkServiceNames(promise, world);
  return { verdict: 'broken', ...account };
}

/** In a lab, a missing service breaks the promise. Here, a test that expects `broken` must not pass by a typing error. */
async function checkServiceNames(promise: LabPromise, world: World): Promise<void> {
  const baseline = await baselineOf(unwatched(world), promise.ruleset);
  const unknown = selectorsOf(promise).find((name) => servicesNamed(baseline, name).length === 0);
  if (unknown === undefined) return;

  const ids = baseline.topology.services.map(({ id }) => id);
  const addresses = baseline.endpoints.map(({ address }) => address);
  throw new ClusterError('unknown-name', noSuchName('enabled service', unknown, [...new Set([...ids, ...addresses])]));
}
