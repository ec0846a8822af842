import { baselineOf } from '../../lab/stress/baseline';
import { runScenario } from '../../lab/stress/run';
import type { Scenario } from '../../lab/stress/scenarios';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';

/** Runs a scenario of the world that was tested once more, and plays it in the topology view. */
export async function playScenario(engine: EngineContext, world: World, scenario: Scenario): Promise<void> {
  const baseline = await baselineOf(world);
  const moments: [World, ...World[]] = [baseline.world];
  let last = baseline.world;
  const { title } = await runScenario(baseline, scenario, (moment) => {
    if (moment.history !== last.history) moments.push(moment);
    last = moment;
  });
  await engine.labSession.play({ trial: scenario.id, title }, [...moments, last]);
}
