import { expect, test } from 'vitest';
import { readLab } from './read-lab';
import { labRevision } from './revision';

const filesOf = (format: number, survives: string) => ({
  'lab.yaml': `id: tiny\nformat: ${format}\ntitle: T\nworld: ready\nmachines: [node1]\ngoals: [{id: g, text: G, checks: [{survives: ${survives}}]}]`,
  'en.md': 'a',
  'solution.sh': 'node1# true\n',
});

const kindsOf = (format: number) => readLab(null, filesOf(format, 'all')).goals[0]?.checks[0]?.behaviour?.survives;

test('survives: all takes in the newer kinds only from format 5 on', () => {
  expect(kindsOf(4)).toHaveLength(10);
  expect(kindsOf(4)).not.toContain('reboot');
  expect(kindsOf(5)).toContain('reboot');
  expect(kindsOf(7)).not.toContain('rule-time');
  expect(kindsOf(8)).toContain('rule-time');
});

test('raising the format is a new revision only where it changes what is graded', () => {
  expect(labRevision(filesOf(5, '[move]'))).toBe(labRevision(filesOf(4, '[move]')));
  expect(labRevision(filesOf(4, 'all'))).toBe(labRevision(filesOf(1, 'all')));
  expect(labRevision(filesOf(5, 'all'))).not.toBe(labRevision(filesOf(4, 'all')));
});
