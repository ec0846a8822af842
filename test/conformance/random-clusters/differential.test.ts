import { expect, it } from 'vitest';
import { COURSE } from '../../../src/pacemaker/release/course';
import { randomCib } from './cib';
import { differencesFromReal, installedRelease } from './differential';

const SEEDS = Array.from({ length: 30 }, (_, index) => 20 + index);

it('decides on random clusters as the real crm_simulate does', (context) => {
  if (installedRelease() !== COURSE) context.skip('crm_simulate of Pacemaker 2.1.5 is not installed');
  const differing = SEEDS.flatMap((seed) => {
    const differences = differencesFromReal(randomCib(seed), COURSE);
    if (!differences) return `seed ${seed}: the real crm_simulate writes no graph`;
    return (['scores', 'graph'] as const).flatMap((verdict) =>
      differences.has(verdict) ? `seed ${seed}, ${verdict}: ${differences.get(verdict)}` : [],
    );
  });
  expect(differing).toEqual([]);
});
