/** A cure must do no harm: the scenarios that passed without it are played again with it. */

import { invariant } from '../../kernel/invariant';
import { weakMemoizeBy } from '../../kernel/memoize';
import type { Command } from '../diagnosis/cause';
import type { Baseline } from '../stress/baseline';
import { type Finding, type SideEffect, symptomKey } from '../stress/finding';
import { runScenario, type ScenarioResult } from '../stress/run';
import { type Scenario, type ScenarioOptions, scenariosOf } from '../stress/scenarios';
import { afterCommands } from './cure';
import { namesIn } from './relevance';

/** What a scenario gave without the cure. */
export type EarlierResult = Pick<ScenarioResult, 'id' | 'faults' | 'verdict' | 'findings'>;

export interface RecheckRequest {
  readonly commands: readonly Command[];
  readonly earlier: readonly EarlierResult[];
  /** Workers divide the scenarios. This one takes every `count`th, beginning at `index`. */
  readonly share: { readonly index: number; readonly count: number };
}

export interface Recheck {
  /** How many scenarios passed again. */
  readonly passed: number;
  /** The first that failed, and its place among all that are repeated. */
  readonly failure?: { readonly position: number; readonly sideEffect: SideEffect };
}

export async function recheck(baseline: Baseline, { commands, earlier, share }: RecheckRequest): Promise<Recheck> {
  const cured = await afterCommands(baseline, commands);
  invariant(cured !== null, 'a cure that has worked once can be applied again');
  const scenarios = scenariosOf(cured, { pairs: true }).filter((scenario) => passedBefore(scenario, earlier));

  let passed = 0;
  for (const [position, scenario] of scenarios.entries()) {
    if (position % share.count !== share.index) continue;

    const result = await runScenario(cured, scenario, { explain: false });
    const { title, verdict } = result;
    const harm = newFindingIn(result, baseline, cured, earlier);
    if (harm) return { passed, failure: { position, sideEffect: { scenario: scenario.id, title, text: harm.text } } };
    if (isPass(verdict) && !result.pending) passed++;
  }
  return { passed };
}

/** The same check for a caller without earlier results. Only the kinds of scenario that fail with the cure are played without it. */
export async function hasSideEffect(
  baseline: Baseline,
  cured: Baseline,
  { kinds, pause }: Pick<ScenarioOptions, 'kinds'> & { pause?: () => Promise<unknown> } = {},
): Promise<boolean> {
  for (const scenario of scenariosOf(cured, { kinds })) {
    await pause?.();
    const result = await runScenario(cured, scenario, { explain: false });
    if (result.findings.length === 0) continue;

    const earlier = await resultsOfKind(baseline, kindOf(scenario));
    if (passedBefore(scenario, earlier) && newFindingIn(result, baseline, cured, earlier)) return true;
  }
  return false;
}

const resultsOfKind = weakMemoizeBy(
  async (baseline: Baseline, kind: string) => {
    const results: EarlierResult[] = [];
    for (const scenario of scenariosOf(baseline, {}))
      if (kindOf(scenario) === kind) results.push(await runScenario(baseline, scenario, { explain: false }));
    return results;
  },
  (kind) => kind,
);

function newFindingIn(result: ScenarioResult, baseline: Baseline, cured: Baseline, earlier: readonly EarlierResult[]) {
  const isOld = (finding: Finding) =>
    wasHidden(finding, baseline) || (hasMoved(baseline, cured) && wasSeen(finding, result, earlier));
  return result.findings.find((finding) => !isOld(finding));
}

const isPass = (verdict: EarlierResult['verdict']) => verdict === 'passed' || verdict === 'unjudged';

const kindOf = ({ id, faults }: Scenario) => faults.map(({ kind }) => kind).join('+') || id;

/** A cure that moves a service brings new scenarios, such as the move back. The earlier ones of their kind stand for them. */
function passedBefore(scenario: Scenario, earlier: readonly EarlierResult[]): boolean {
  const same = earlier.find(({ id }) => id === scenario.id);
  const alike = same ? [same] : earlier.filter((each) => kindOf(each) === kindOf(scenario));
  return alike.length > 0 && alike.every(({ verdict }) => isPass(verdict));
}

/** No scenario had tested a service that was down, so the cure that starts it only uncovers its weaknesses. */
function wasHidden(finding: Finding, { observation }: Baseline): boolean {
  const names = namesIn([finding]);
  return observation.services
    .filter(({ isUp, missing }) => !isUp || missing !== null)
    .some(({ service }) => [service, ...service.primitives].some(({ id }) => names.has(id)));
}

function hasMoved(before: Baseline, after: Baseline): boolean {
  const placement = ({ observation }: Baseline) =>
    JSON.stringify(observation.services.flatMap(({ service, holders }) => (service.kind === 'clone' ? [] : holders)));
  return placement(before) !== placement(after);
}

/** When the nodes have changed roles, a known symptom shows in the same fault of another node. */
const wasSeen = (finding: Finding, scenario: Scenario, earlier: readonly EarlierResult[]): boolean =>
  earlier
    .filter((each) => kindOf(each) === kindOf(scenario))
    .some(({ findings }) => findings.map(symptomKey).includes(symptomKey(finding)));
