import { expect, test } from 'vitest';
import { exerciseWarnings } from '../../src/authoring/explicit/open-questions';
import { readExplicit } from '../../src/authoring/explicit/read';
import { readLabFiles } from '../../src/cli/labs';

const FILES = readLabFiles('test/released/1.2.0/notebook.zip');

test('an exercise.md of 1.2.0 keeps its corrections', () => {
  const { steps, settings } = readExplicit(FILES['exercise.md'] ?? '');

  expect(steps.map(({ reading, text }) => `${reading.machines}# ${text}`)).toEqual([
    'web1# mkdir /srv/board',
    'web1# echo closed > /srv/board/notice',
    'web2# useradd editor',
  ]);
  expect(settings).toMatchObject({
    goals: { 'file-srv-board-notice': { text: 'The board says that we are closed.' } },
    accepted: [FILES['right/1.sh']],
  });
});

test('the lab that 1.2.0 built from it is not taken for outdated', () => {
  expect(FILES['lab.yaml']).toContain('# Built from exercise.md');
  expect(exerciseWarnings(FILES)).toEqual([]);
});
