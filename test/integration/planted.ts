/** Uses the causes of the drills as planted weaknesses, which the stress test must find without knowing the drill. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { parse } from 'yaml';
import type { ScenarioResult } from '../../src/analysis/stress/run';
import { stressTest } from '../../src/analysis/stress/stress-test';
import { type SummaryFinding, summarize } from '../../src/analysis/stress/summary';
import { BASES, type BaseId } from '../../src/drills/bases';
import type { Cause } from '../../src/drills/cause';
import { builtInCauses } from '../../src/drills/library';
import { siteOf } from '../../src/drills/site';
import { fill } from '../../src/drills/steps';
import { setupStagesOf } from '../../src/lab/worlds/lab-world';
import type { World } from '../../src/world/world';
import { startOfDrill } from './drill-start';

const SEED = 7;

const EXPECTED = new Map<string, string>(
  Object.entries(parse(readFileSync(new URL('planted-causes.yaml', import.meta.url), 'utf8'))),
);

export async function findingsIn({ lab: _, ...world }: World): Promise<readonly SummaryFinding[]> {
  const results: ScenarioResult[] = [];
  for await (const result of stressTest(world)) results.push(result);
  // A cluster with one node left has few scenarios, but one that doesn't run has none, and so no findings either.
  expect(results.filter(({ faults }) => faults.length > 0)).not.toEqual([]);
  return summarize(results).findings;
}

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

/** What a finding gives as a cause. A symptom's own text is none. */
const namedBy = ({ finding }: SummaryFinding): string[] =>
  [...(finding.kind === 'rule' || finding.kind === 'unprotected-dependency' ? [finding] : []), ...finding.causes].map(
    ({ text }) => text.en,
  );

/** Plants a cause, expects a finding to name it, and returns the texts of all findings. */
export async function expectNamed(id: string): Promise<string[]> {
  const cause = builtInCauses().find((each) => each.id === id) as Cause;
  const base = baseOf(cause);
  const findings = await findingsIn((await plant(cause, base)).world);
  const report = findings.map((each) => [each.finding.text.en, ...namedBy(each)].join('\n  ')).join('\n');
  expect(EXPECTED.has(id), 'planted-causes.yaml has a line for it').toBe(true);
  const expected = new RegExp(fill(EXPECTED.get(id) ?? '', siteOf(SEED, BASES[base])));
  expect(findings.flatMap(namedBy).join('\n'), report).toMatch(expected);
  return findings.map(({ finding }) => finding.text.en);
}
