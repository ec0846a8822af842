import { labs } from 'virtual:labs';
import { expect, test, vi } from 'vitest';
import { gradebookOf } from '../../../classroom/gradebook/gradebook';
import type { Submission } from '../../../classroom/roster/submissions';
import { NEW_EXAM_SETTINGS } from '../../../classroom/sittings/changes';
import { newExamKeys, secretExam, withTitle } from '../../../classroom/sittings/new-exam';
import type { VerifiedResult } from '../../../engine/class/check';
import { storedCourse } from '../gradebook/course';
import { addExam } from './add-exam';

vi.mock('../gradebook/database', () => ({ writeRecords: async () => {} }));

function resultOf(lab: string, points: number): Submission {
  const verified = { score: { points, of: points, passed: true }, runId: lab } as VerifiedResult;
  return { source: lab, text: lab, label: { name: 'Kim', sender: 'x', lab, date: '1', release: '' }, verified };
}

const totalsOf = (results: Submission[]) =>
  gradebookOf(results, new Map(), storedCourse(), labs).rows.map(({ completed, points }) => [completed, points]);

test('the first exam of a class without a course changes no total, and does not name the course', () => {
  const earlier = labs.slice(0, 2).map(({ id }) => resultOf(id, 3));
  expect(totalsOf(earlier)).toEqual([[2, 6]]);

  const keys = newExamKeys();
  const files = withTitle(secretExam(keys, { minutes: 30, skills: [] }), 'Midterm');
  addExam({ id: keys.id, files, settings: NEW_EXAM_SETTINGS });

  expect(totalsOf(earlier)).toEqual([[2, 6]]);
  expect(totalsOf([...earlier, resultOf(keys.id, 10)])).toEqual([[3, 16]]);
  expect(storedCourse()?.title.en).toBe('My course');
});
