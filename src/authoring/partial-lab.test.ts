import { expect, test } from 'vitest';
import { readLab } from '../lab/format/read-lab';
import { setupOnlyLab } from './partial-lab';

test.each([
  ['', true],
  ['format: 5', false],
  ['format: 11', true],
  ['format: 11\nenforcesLabels: false', false],
  ['enforcesLabels: true', true],
])("the author's machines enforce SELinux's labels as the students' do, with %j", (fields, isEnforced) => {
  const draft = { 'lab.yaml': `world: ready\n${fields}\n` };
  expect(readLab(null, setupOnlyLab(draft)).enforcesLabels).toBe(isEnforced);
});
