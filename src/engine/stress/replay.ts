import { stressBaselineOf } from '../../analysis/stress/baseline';
import { runScenario } from '../../analysis/stress/run';
import type { Scenario } from '../../analysis/stress/scenarios';
import type { Counterexample } from '../../search/finding';
import { replay } from '../../search/replay';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';

/** The worlds in which something happens during a scenario. */
export async function recordScenario(
  world: World,
  scenario: Scenario | Counterexample,
): Promise<{ title: Translated; moments: [World, ...World[]] }> {
  const baseline = await stressBaselineOf(world);
  const moments: [World, ...World[]] = [baseline.world];
  let last = baseline.world;
  // The topology's client must see every instant at which the test's client saw something change.
  const onMoment = (moment: World, isNews: boolean) => {
    if (moment !== moments.at(-1) && (isNews || moment.history !== last.history)) moments.push(moment);
    last = moment;
  };
  if ('schedule' in scenario) await replay(baseline, scenario.schedule, world.now, onMoment);
  const { title } =
    'schedule' in scenario ? scenario : await runScenario(baseline, scenario, { onMoment, explain: false });
  return { title, moments: last === moments.at(-1) ? moments : [...moments, last] };
}

/** Runs a scenario of the world that was tested once more, and plays it in the topology view. */
export async function playScenario(
  engine: EngineContext,
  world: World,
  scenario: Scenario | Counterexample,
): Promise<void> {
  const { title, moments } = await recordScenario(world, scenario);
  await engine.labSession.play({ trial: 'id' in scenario ? scenario.id : 'search', title }, moments);
}
