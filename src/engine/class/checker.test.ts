import { expect, test } from 'vitest';
import { setLab } from '../../drills/drill-set';
import { answers } from './checker';

test.each([
  [{ topic: 'fencing', difficulty: 'beginner' } as const, 'Fencing and split brain (beginner)'],
  [{}, 'Any topic'],
])('the drill set %j is not named after one of its drills', async (wish, title) => {
  const { lab } = await answers.open(setLab({ edition: 6, seed: 1, ...wish }, 'set'));
  expect(lab?.title.en).toBe(title);
});
