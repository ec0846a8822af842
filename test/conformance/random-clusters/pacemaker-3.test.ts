import { expect, it } from 'vitest';
import { COURSE } from '../../../src/pacemaker/release/course';
import { CURRENT } from '../../../src/pacemaker/release/current';
import type { Release } from '../../../src/pacemaker/release/types';
import { runScheduler } from '../../../src/pacemaker/scheduler';
import { transitionSummary } from '../../../src/pacemaker/scheduler/graph/summary';
import { executionDate } from '../../../src/pacemaker/scheduler/simulation/report';
import { randomCib } from './cib';
// What the real crm_simulate 3.0.0 printed for some random clusters: each primitive's final scores, and the summary.
import recorded from './pacemaker-3.json';

function decide(seed: number, release: Release) {
  const cib = randomCib(seed);
  const { placement, plan } = runScheduler(cib, executionDate(cib) ?? 0, { release });
  const byResource = new Map<string, Map<string, string>>();
  for (const line of placement.report({ scores: true, utilization: false })) {
    const [, id, node = '', score = ''] = /^pcmk__primitive_assign: (\S+) .* on (\S+): (\S+)/.exec(line) ?? [];
    if (id) byResource.set(id, (byResource.get(id) ?? new Map()).set(node, score));
  }
  const scores = [...byResource].map(([id, byNode]) => [id, [...byNode.values()].join(' ')]);
  return { seed, scores: Object.fromEntries(scores), summary: transitionSummary(plan) };
}

it.each(Object.entries(recorded))('decides as Pacemaker 3.0 does, and unlike 2.1.5: %s', (_rule, real) => {
  expect(decide(real.seed, CURRENT)).toEqual(real);
  expect(decide(real.seed, COURSE)).not.toEqual(real);
});
