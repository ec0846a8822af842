import { type Baseline, baselineOf } from '../../analysis/stress/baseline';
import { openQuestionOf, runScenario, type ScenarioResult } from '../../analysis/stress/run';
import { scenarioText } from '../../analysis/stress/scenario-text';
import { type Scenario, scenariosOf } from '../../analysis/stress/scenarios';
import { weakMemoize } from '../../kernel/memoize';
import { joined } from '../../text/translated';
import type { World } from '../../world/world';
import type { StressKind } from '../format/stress-kinds';
import type { Failure } from './failure';
import { keepMoment } from './moments';

/** Runs a scenario, and keeps the worlds that its replay shows. */
export async function recordScenario(
  baseline: Baseline,
  scenario: Scenario,
): Promise<ScenarioResult & { moments: [World, ...World[]] }> {
  const moments: [World, ...World[]] = [baseline.world];
  let last = baseline.world;
  const onMoment = (moment: World, isNews: boolean) => {
    if (isNews) moments.push(moment);
    else keepMoment(moments, moment);
    last = moment;
  };
  const result = await runScenario(baseline, scenario, { onMoment, explain: false });
  return { ...result, moments: [...moments, last] };
}

/** The ids of the scenarios that found nothing. A goal and a trial often ask for the same. */
const survivedBy = weakMemoize((_: Baseline) => new Set<string>());

/** The first finding of the stress test for these kinds of faults, or what it could not judge, with the scenario that shows it. */
export async function stressFailure(kinds: readonly StressKind[], world: World): Promise<Failure | null> {
  const baseline = await baselineOf(world);
  const survived = survivedBy(baseline);
  for (const scenario of scenariosOf(baseline, { kinds }).filter(({ id }) => !survived.has(id))) {
    const result = await recordScenario(baseline, scenario);
    const { title, findings, moments } = result;
    const seen = findings[0]?.text ?? openQuestionOf(result, baseline);
    if (seen)
      return {
        reason: joined(seen, scenarioText(title)),
        scenario: { title, moments },
      };
    survived.add(scenario.id);
  }
  return null;
}
