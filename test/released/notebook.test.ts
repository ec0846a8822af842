import { expect, test } from 'vitest';
import { exerciseWarnings, planNotes } from '../../src/authoring/explicit/open-questions';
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

test('an import of 1.2.0 that nobody has confirmed keeps its notes and its question', () => {
  const files = readLabFiles('test/released/1.2.0/unconfirmed');
  const exercise = readExplicit(files['exercise.md'] ?? '');

  expect(exercise.steps).toMatchObject([
    { text: 'mkdir /srv/board', reading: { action: 'run', machines: ['web1'] } },
    { text: 'echo open > /srv/board/notice', reading: { action: 'run', machines: ['web1'] } },
    { text: 'useradd editor', reading: { action: 'run', machines: ['web2'] } },
    { text: 'userdel editor', reading: { action: 'show', doubts: ['run'] } },
  ]);
  expect(planNotes(exercise, 'exercise.md')).toMatchObject([{ line: 23 }, { line: 30 }]);
  expect(exerciseWarnings(files)).toMatchObject([{ line: 32 }]);
});
