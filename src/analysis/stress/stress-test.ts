/** The stress test: every fault that a cluster's topology allows, each in a fork. See docs/engineers/stress.md. */
import type { World } from '../../world/world';
import { baselineOf } from './baseline';
import { type RunOptions, runScenario, type ScenarioResult } from './run';
import { type ScenarioOptions, scenariosOf } from './scenarios';

/**
 * Yields the result of each scenario, beginning with the one without a fault; nothing if no cluster runs. Stop
 * iterating to cancel. To choose scenarios one by one, use `baselineOf`, `scenariosOf` and `runScenario`.
 */
export async function* stressTest(
  world: World,
  options: ScenarioOptions & RunOptions = {},
): AsyncGenerator<ScenarioResult> {
  const baseline = await baselineOf(world);
  for (const scenario of scenariosOf(baseline, options)) yield await runScenario(baseline, scenario, options);
}
