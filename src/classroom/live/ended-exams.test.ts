import { expect, test } from 'vitest';
import type { ExamsOverview } from '../sittings/overview';
import { withEndedExam } from './ended-exams';
import type { LiveStudent } from './protocol';

const DEADLINE = 1_000;

const overviewAt = (now: number) =>
  ({ now, exams: [{ lab: 'midterm', sittings: [{ student: 'a', deadline: DEADLINE }] }] }) as unknown as ExamsOverview;

test.each([
  ['a', 'midterm', DEADLINE, true],
  ['a', 'sitting', DEADLINE, true],
  ['a', 'midterm', DEADLINE - 1, false],
  ['a', 'first-cluster', DEADLINE, false],
  ['b', 'midterm', DEADLINE, false],
])('student %s with %s open at %d is finished: %s', (id, open, now, isDone) => {
  const student = { id, status: { activity: { id: open }, isDone: false } } as LiveStudent;

  expect(withEndedExam(student, overviewAt(now)).status?.isDone).toBe(isDone);
});
