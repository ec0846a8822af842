import { expect, test } from 'vitest';
import { codeOfExam, codeOfTask } from '../../drills/tasks/code';
import { taskOfCode } from '../../drills/tasks/library';
import { taskLab } from '../../drills/tasks/task-lab';
import { LabRegistry } from '../../engine/labs/lab-registry';
import { kindOfActivity, kindOfLab } from './activity-kind';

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

const TASK = taskOfCode(codeOfTask('fence-race', 5)) ?? expect.unreachable();

const OWN_LAB = {
  'lab.yaml': `id: task-week-1
title: Week 1
world: bare
machines: [node1]
goals: [{ id: note, text: Write a note, succeeds: 'node1# test -f /root/note' }]`,
  'en.md': '# Week 1',
  'solution.sh': 'node1# touch /root/note',
};

test.each([
  { id: 'task-week-1', files: OWN_LAB, kind: 'lab' },
  { id: 'task-own-kind-1', files: taskLab(TASK, 'task-own-kind-1'), kind: 'task' },
])('an instructor’s $id is called a $kind, in a course and among imported labs', async ({ id, files, kind }) => {
  const summary = await new LabRegistry({ labs: [] }, { read: async () => ({}) }).add(files);

  expect(kindOfActivity({ kind: 'lab', id, files })).toBe(kind);
  expect(kindOfLab(summary)).toBe(kind);
});

test('a task that an earlier release imported is known by its code', () => {
  expect(kindOfLab({ id: `${codeOfTask('fence-race', 5, 2)}@1a2b` })).toBe('task');
});
