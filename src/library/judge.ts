import type { Pause } from '../kernel/runtime';
import { judgePromise } from '../lab/grading/promises';
import type { Language } from '../text/translated';
import type { World } from '../world/world';
import type { ClusterPromise, Judgement } from './api';
import { checkPromiseNames } from './promise-names';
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

  await checkPromiseNames(promise, world);
  return { verdict: isUnjudged ? 'unjudged' : 'broken', ...account };
}
