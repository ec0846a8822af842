import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { outputOf, perform } from '../../../src/simulation/scripts/perform';
import { stepsOf } from '../../../src/simulation/scripts/steps';
import { Simulation } from '../../../src/simulation/simulation';

type Claim = Record<'chapter' | 'claim' | 'after' | 'script' | 'shows', string>;

const claims: Claim[] = parse(readFileSync('test/integration/course/course-claims.yaml', 'utf8'));

test.each(claims)('$chapter: $claim', { timeout: 240_000 }, async ({ after, script, shows }) => {
  const simulation = Simulation.ofFork(await startWorld(`after-${after}`, 1));
  let output = '';
  for (const step of stepsOf(script)) output = (await perform(simulation, step)).map(outputOf).join('\n');
  expect(output).toMatch(new RegExp(shows));
});
