import { type Baseline, stressBaselineOf } from '../../../src/analysis/stress/baseline';
import { runScenario, type ScenarioResult } from '../../../src/analysis/stress/run';
import { scenariosOf } from '../../../src/analysis/stress/scenarios';
import type { SearchFinding } from '../../../src/search/finding';
import { search } from '../../../src/search/search';
import { searchWorker } from '../../../src/search/worker';
import type { World } from '../../../src/world/world';

/**
 * The search's budget: the single faults, and the likeliest few pairs, such as a freeze and its end. A schedule takes
 * about 70 ms this early in a search, so the default of 1,500 is too slow for every lab.
 */
const SCHEDULES = 60;

export interface Found {
  /** For example `lost-writes after power-off`, `single-point:uplink`, `review:no-fence-device` or `search:stays-down`. */
  readonly name: string;
  readonly text: string;
}

/** What the stress test and the search report. Causes and cures would cost several times as much, and add no finding. */
export async function findingsIn(world: World): Promise<Found[]> {
  const results = await stressResults(await stressBaselineOf(world));
  const { findings } = await search([searchWorker()], world, { budget: SCHEDULES, findsCures: false });
  return [...results.flatMap(ofScenario), ...findings.map(ofSearch)];
}

async function stressResults(baseline: Baseline): Promise<ScenarioResult[]> {
  const results: ScenarioResult[] = [];
  for (const scenario of scenariosOf(baseline)) results.push(await runScenario(baseline, scenario, { explain: false }));
  return results;
}

function ofScenario({ id, faults, findings, singlePoints, verdict, reason }: ScenarioResult): Found[] {
  const after = `after ${faults.map(({ kind }) => kind).join('+') || 'no fault'}`;
  return [
    ...findings.map((finding) => ({
      name: finding.kind === 'rule' ? `review:${finding.rule}` : `${finding.kind} ${after}`,
      text: `${id}: ${finding.text.en}`,
    })),
    ...singlePoints.map(({ kind, text }) => ({ name: `single-point:${kind}`, text: `${id}: ${text.en}` })),
    ...(verdict === 'unjudged' ? [{ name: `unjudged ${after}`, text: `${id}: ${reason?.en}` }] : []),
  ];
}

const ofSearch = ({ harm, when, text }: SearchFinding): Found => ({
  name: `search:${harm.kind}`,
  text: `${when.en} ${text.en}`,
});
