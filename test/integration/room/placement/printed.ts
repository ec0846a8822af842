import { expect } from 'vitest';
import { addScores, scoreText } from '../../../../src/pacemaker/scheduler/model/score';
import { outputOf, perform } from '../../../../src/simulation/scripts/perform';
import { Simulation } from '../../../../src/simulation/simulation';
import type { PlacementView } from '../../../../src/views/placement/placement-view';
import type { World } from '../../../../src/world/world';

/** What a command prints in a copy of the world. */
export async function printed(world: World, command: string, machine = 'node1'): Promise<string> {
  const results = await perform(Simulation.ofFork(world), { machines: [machine], command });

  return results.map(outputOf).join('\n');
}

/** Each bar's total is the score that crm_simulate prints, and the sum of its terms. */
export async function expectScoresAsPrinted({ ranking }: PlacementView, world: World): Promise<void> {
  const { resource, isPromotion, scores } = ranking ?? expect.unreachable();
  const subject = isPromotion ? `${resource}:\\d+ promotion` : `${resource} allocation`;
  const lines = (await printed(world, 'crm_simulate -sL')).matchAll(
    new RegExp(`\\b${subject} score on (node\\d)\\S*: (\\S+)`, 'g'),
  );
  const expected = Object.fromEntries([...lines].map(([, node, score]) => [node, score]));

  expect(scores.length).toBeGreaterThan(1);
  expect(Object.fromEntries(scores.map(({ machine, total }) => [machine, scoreText(total)]))).toEqual(expected);
  for (const { total, terms } of scores) expect(terms.reduce((sum, { value }) => addScores(sum, value), 0)).toBe(total);
}
