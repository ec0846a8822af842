/** Uses the causes of the drills as planted weaknesses, which the stress test must find without knowing the drill. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { parse } from 'yaml';
import type { ScenarioResult } from '../../../src/analysis/stress/run';
import type { Scenario } from '../../../src/analysis/stress/scenarios';
import { type SummaryFinding, summarize } from '../../../src/analysis/stress/summary';
import { BASES, type BaseId } from '../../../src/drills/bases';
import type { Cause } from '../../../src/drills/cause';
import { builtInCauses } from '../../../src/drills/library';
import { siteOf } from '../../../src/drills/site';
import { fill } from '../../../src/drills/steps';
import { runOnWorkers, type StressWorker } from '../../../src/engine/stress/pool';
import { answerStress } from '../../../src/engine/stress/worker';
import { setupStagesOf } from '../../../src/lab/worlds/lab-world';
import { reportText } from '../../../src/library/stress-report';
import type { World } from '../../../src/world/world';
import { startOfDrill } from '../drill-start';
import { after } from '../stress-runs';

const SEED = 7;
/** How many of the scenarios that had not failed are repeated after a cure. */
const SAMPLE_SIZE = 4;

const EXPECTED = new Map<string, string>(
  Object.entries(parse(readFileSync(new URL('planted-causes.yaml', import.meta.url), 'utf8'))),
);

async function resultsIn({ lab: _, ...world }: World, worker = answerStress): Promise<ScenarioResult[]> {
  const results: ScenarioResult[] = [];
  const finished = (result: ScenarioResult) => results.push(result);
  await runOnWorkers([worker], world, {}, { planned: () => {}, finished });
  // A cluster with one node left has few scenarios, but one that doesn't run has none, and so no findings either.
  expect(results.filter(({ faults }) => faults.length > 0)).not.toEqual([]);
  return results;
}

export const findingsIn = async (world: World) => summarize(await resultsIn(world)).findings;

/** The base `drbd` has no fencing policy, so it loses writes after its port is blocked. Released drills depend on that. */
export const isLossOfDrbdBase = ({ scenarios }: SummaryFinding) =>
  scenarios.every(({ faults }) => faults[0]?.kind === 'replication');

/** A cause in its latent form if it has one, or else after its incident. */
const plant = (cause: Cause, base: BaseId) =>
  startOfDrill({ seed: SEED, base, causes: [cause], hasIncident: !cause.latent });

/** The pair is the quickest to test. */
function baseOf({ latent, bases, incident }: Cause): BaseId {
  const possible = latent ? bases : (incident?.bases ?? bases);
  return possible.includes('pair') ? 'pair' : (possible[0] as BaseId);
}

export async function healthy(base: BaseId): Promise<World> {
  const cause = builtInCauses().find((each) => each.latent && !each.setup && each.bases.includes(base));
  const { lab, world } = await plant(cause as Cause, base);
  const [before] = await setupStagesOf(lab, world);
  return before;
}

/** Their cure takes a secret, or a decision that only an administrator can make. */
const ADVICE_ONLY = ['fence-password', 'drbd-split-brain', 'blocked-port'];

/** Plants a cause, and expects a finding to name it and to offer a cure that was proved. Returns all findings. */
export async function expectNamed(id: string): Promise<readonly SummaryFinding[]> {
  const planted = builtInCauses().find((each) => each.id === id) as Cause;
  const base = baseOf(planted);
  const results = await resultsIn((await plant(planted, base)).world);
  const summary = summarize(results);
  const { findings } = summary;
  const report = reportText(results, summary, 'en', false);
  expect(EXPECTED.has(id), 'planted-causes.yaml has a line for it').toBe(true);
  const expected = new RegExp(fill(EXPECTED.get(id) ?? '', siteOf(SEED, BASES[base])));
  const named = findings.find(({ cause }) => cause && expected.test(cause.text.en))?.cause;
  expect(named, report).toBeDefined();
  expect(named?.proof !== undefined, report).toBe(!ADVICE_ONLY.includes(id));
  const causes = results.flatMap((result) => result.findings.flatMap((finding) => finding.causes));
  expect(causes.filter(({ commands, fix, proof }) => (commands ?? fix) && !proof)).toEqual([]);
  if (findings.length === 1) expect(report.trimEnd().split('\n').length, report).toBeLessThanOrEqual(30);
  return findings;
}

/** A worker that plans only the scenarios of earlier findings, those without a fault, and a sample of the others. */
function repeating(findings: readonly SummaryFinding[], seed: string): StressWorker {
  const failed = new Set(findings.flatMap(({ scenarios }) => scenarios.map(({ id }) => id)));
  const isDue = ({ id, faults }: Scenario) => failed.has(id) || faults.length === 0;
  const lotOf = ({ id }: Scenario) => createHash('sha1').update(`${seed} ${id}`).digest().readUInt32BE();

  return async (request) => {
    const answer = await answerStress(request);
    if (!('scenarios' in answer)) return answer;

    const others = answer.scenarios.filter((scenario) => !isDue(scenario));
    const sample = others.sort((a, b) => lotOf(a) - lotOf(b)).slice(0, SAMPLE_SIZE);
    return { scenarios: answer.scenarios.filter((scenario) => isDue(scenario) || sample.includes(scenario)) };
  };
}

/** Types the cures that a report offers, as its reader would, and expects a new stress test to find nothing of the cause. */
export async function expectCured(id: string, findings: readonly SummaryFinding[]): Promise<void> {
  if (ADVICE_ONLY.includes(id)) return;

  const planted = builtInCauses().find((each) => each.id === id) as Cause;
  const { lab: _, ...world } = (await plant(planted, baseOf(planted))).world;
  const lines = findings
    .flatMap(({ cause }) => cause?.commands ?? [])
    .map(({ machine, text }) => `${machine}# ${text}`);
  const { findings: found } = summarize(await resultsIn(await after(world, ...lines), repeating(findings, id)));
  const left = baseOf(planted) === 'drbd' ? found.filter((finding) => !isLossOfDrbdBase(finding)) : found;
  expect(
    left.map(({ finding }) => finding.text.en),
    lines.join('\n'),
  ).toEqual([]);
}
