import { expect, it } from 'vitest';
import { randomCib } from './cib';
import { differencesFromReal, hasRealScheduler } from './differential';

const SEEDS = Array.from({ length: 30 }, (_, index) => 20 + index);

it('decides on random clusters as the real crm_simulate does', (context) => {
  if (!hasRealScheduler()) context.skip('crm_simulate of Pacemaker 2.1.5 is not installed');
  const differing = SEEDS.flatMap((seed) => {
    const differences = differencesFromReal(randomCib(seed));
    if (!differences) return `seed ${seed}: the real crm_simulate writes no graph`;
    return (['scores', 'graph'] as const).flatMap((verdict) =>
      differences.has(verdict) ? `seed ${seed}, ${verdict}: ${differences.get(verdict)}` : [],
    );
  });
  expect(differing).toEqual([]);
});
