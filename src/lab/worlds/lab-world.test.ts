import { expect, test } from 'vitest';
import { randomUuid, seedRandom } from '../../kernel/random';
import { readLab } from '../format/read-lab';
import { tinyLab } from '../grading/testing';
import { labWorld } from './lab-world';
import { startWorld } from './worlds';

test.each([
  ['now draws new numbers', undefined, false],
  ['draws the same numbers again for a result of 1.2.0', '1.2.0', true],
])('a lab that starts in an exported world %s', async (_, release, isRepeated) => {
  const exported = { ...(await startWorld('bare', 1)), random: seedRandom(1) };
  const drawn = randomUuid(exported);

  const { files } = tinyLab([{ succeeds: 'node1# true' }], { world: 'start.json' });
  const lab = readLab(null, { ...files, 'start.json': JSON.stringify(exported) }, 1, release);
  const start = await labWorld(lab, 1, async () => lab);

  expect(randomUuid({ ...start }) === drawn).toBe(isRepeated);
});
