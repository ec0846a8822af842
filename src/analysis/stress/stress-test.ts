/** The stress test: every fault that a cluster's topology allows, each in a fork. See docs/engineers/stress.md. */

import type { World } from '../../world/world';
import { attribute } from '../causes/attribution';
import { casesOf, withCauses } from '../causes/cases';
import { baselineOf } from './baseline';
import { runScenario, type ScenarioResult } from './run';
import { type ScenarioOptions, scenariosOf } from './scenarios';

/**
 * Yields the result of each scenario, the failed ones last, with their causes; nothing if no cluster runs. Stop
 * iterating to cancel. To choose scenarios one by one, use `baselineOf`, `scenariosOf` and `runScenario`.
 */
export async function* stressTest(world: World, options: ScenarioOptions = {}): AsyncGenerator<ScenarioResult> {
  const baseline = await baselineOf(world);
  const failed: ScenarioResult[] = [];
  for (const scenario of scenariosOf(baseline, options)) {
    const result = await runScenario(baseline, scenario);
    if (result.verdict === 'failed') failed.push(result);
    else yield result;
  }
  for (const alike of casesOf(failed)) {
    const causes = await attribute(baseline, alike[0]);
    yield* alike.map((result) => withCauses(result, causes));
  }
}
