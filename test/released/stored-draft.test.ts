import { expect, test } from 'vitest';
import { filesOf, scenarioOf } from '../../src/authoring/scenario/files';
import { withFormatOf } from '../../src/authoring/stated-format';
import { readLabFiles } from '../../src/cli/labs';

test('a stored scenario is written again as it was', () => {
  const stored = readLabFiles('test/released/1.4.0/scenario.zip');
  const written = filesOf(scenarioOf(stored)!);

  expect(written['lab.yaml']).not.toMatch(/^format:/m);
  expect(withFormatOf(stored, written)['lab.yaml']).toBe(stored['lab.yaml']);
});
