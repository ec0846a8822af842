import { attribute } from '../../analysis/causes/attribution';
import { recheck } from '../../analysis/causes/recheck';
import { type Baseline, stressBaselineOf } from '../../analysis/stress/baseline';
import { runScenario } from '../../analysis/stress/run';
import { scenariosOf } from '../../analysis/stress/scenarios';
import type { Pause } from '../../kernel/runtime';
import { offerPackages } from '../../programs/families';
import { searchWorker } from '../../search/worker';
import type { StressAnswer, StressRequest, StressWorker } from './pool';

/** The worker's side of the pool, in a browser or in Node. It tests one world at a time. */
export function stressWorker(pause?: Pause): StressWorker {
  let baseline: Baseline | undefined;
  const searcher = searchWorker();

  async function answer(request: StressRequest): Promise<StressAnswer> {
    if ('search' in request) return { searched: await searcher(request.search) };
    if ('world' in request) {
      await offerPackages();
      baseline = { ...(await stressBaselineOf(request.world)), pause };
      return { scenarios: scenariosOf(baseline, request.options) };
    }
    if (!baseline) throw new Error('a scenario came before its world');
    if ('failed' in request) return { causes: await attribute(baseline, request.failed) };
    if ('recheck' in request) return { rechecked: await recheck(baseline, request.recheck) };
    return { result: await runScenario(baseline, request.scenario) };
  }

  return (request) => answer(request).catch((error: Error) => ({ error: error.message }));
}

/** The worker of a thread that runs only one test at a time. */
export const answerStress = stressWorker();
