import { baselineOf } from '../../analysis/stress/baseline';
import { runScenario } from '../../analysis/stress/run';
import { scenariosOf } from '../../analysis/stress/scenarios';
import type { World } from '../../world/world';
import type { StressKind } from '../format/stress-kinds';
import type { Failure } from './failure';
import { keepMoment } from './moments';

/** The first finding of the stress test for these kinds of faults, with the scenario that shows it. */
export async function stressFailure(kinds: readonly StressKind[], world: World): Promise<Failure | null> {
  const baseline = await baselineOf(world);
  for (const scenario of scenariosOf(baseline, { kinds })) {
    const moments = [baseline.world];
    let last = baseline.world;
    const onMoment = (moment: World, isNews: boolean) => {
      if (isNews) moments.push(moment);
      else keepMoment(moments, moment);
      last = moment;
    };
    const { title, findings } = await runScenario(baseline, scenario, { onMoment, explain: false });
    const [first] = findings;
    if (!first) continue;
    return {
      reason: { ko: `${title.ko}: ${first.text.ko}`, en: `${title.en}: ${first.text.en}` },
      scenario: { title, moments: [...moments, last] },
    };
  }
  return null;
}
