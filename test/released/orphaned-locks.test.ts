import { expect, test } from 'vitest';
import { parseWorld } from '../../src/simulation/saved-world';
import { validateWorld } from '../../src/simulation/validation/validate-world';
import { machinesOf } from '../integration/machines';
import { textOf } from './stored';

/** One world a line, saved after lvmlockd was killed. The next daemon adopted its lockspaces only in the first. */
const WORLDS = textOf('test/released/1.2.0', 'orphaned-locks.jsonl.br').split('\n');

test.each([
  ['lock', 0, 'LV locked by other host'],
  ['lockspace', 1, 'Global lock failed: error -210'],
])('an orphaned %s that 1.2.0 saved still blocks its volume', async (_kind, line, error) => {
  const world = parseWorld(WORLDS[line] ?? '');
  validateWorld(world);

  const { refusal } = machinesOf(world);
  expect(await refusal('node1', 'vgchange --lockstart data; lvchange -aey data/one')).toContain(error);
});
