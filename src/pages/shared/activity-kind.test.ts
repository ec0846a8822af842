import { expect, test } from 'vitest';
import { codeOfExam, codeOfTask } from '../../drills/tasks/code';
import { kindOfActivity } from './activity-kind';

const PLAN = { edition: 2, seed: 77, minutes: 60, skills: ['lvm', 'quorum'] } as const;

test.each([
  ['mock-exam', 'exam'],
  [codeOfExam(PLAN), 'exam'],
  [codeOfExam(PLAN, true), 'exam'],
  [codeOfTask('fence-race', 5), 'task'],
  [codeOfTask('fence-race', 5, 1), 'task'],
  ['drill-4711-k3f9a2x81bqe', 'drill'],
  ['first-cluster', 'lab'],
  ['exam-prep', 'lab'],
  ['task-1', 'lab'],
  ['drill-set-7-5-any-any', 'drill'],
  ['drill-set-up', 'lab'],
])("a course's lab %s is called a %s", (id, name) => {
  expect(kindOfActivity({ kind: 'lab', id })).toBe(name);
});

test('a chapter is a chapter, whatever its id', () => {
  expect(kindOfActivity({ kind: 'chapter', id: 'mock-exam' })).toBe('chapter');
});
