import { expect, test } from 'vitest';
import { randomUuid, seedRandom } from '../../kernel/random';
import { readLab } from '../format/read-lab';
import { tinyLab } from '../grading/testing';
import { labWorld } from './lab-world';
import { startWorld } from './worlds';

test('a lab that starts in an exported world draws new numbers', async () => {
  const exported = { ...(await startWorld('bare', 1)), random: seedRandom(1) };
  const drawn = randomUuid(exported);

  const { files } = tinyLab([{ succeeds: 'node1# true' }], { world: 'start.json' });
  const lab = readLab(null, { ...files, 'start.json': JSON.stringify(exported) });
  const start = await labWorld(lab, 1, async () => lab);

  expect(randomUuid({ ...start })).not.toBe(drawn);
});
