import { expect, test } from 'vitest';
import { assignableIn } from '../../course/syllabus/assignable';
import { readSyllabus } from '../../course/syllabus/read';
import type { VerifiedResult } from '../../engine/class/check';
import { partsOf } from '../../lab/steps/outline';
import { asTranslated } from '../../text/translated';
import type { Submission } from '../roster/submissions';
import { columnsOf } from './columns';
import { memberKey } from './entries';
import { gradebookCsv, gradebookOf } from './gradebook';
import { gradeEntries } from './member-grades';

const LABS = assignableIn({
  labs: [{ id: 'first', title: asTranslated('First') }],
  steppedLabs: [{ id: 'week', title: asTranslated('The week') }],
  parts: partsOf({
    id: 'week',
    steps: [
      { id: 'nfs', title: 'NFS', slides: {}, exercise: {} },
      { id: 'talk', title: 'Talk', slides: {} },
      { id: 'apache', title: 'Apache', exercise: {} },
    ],
  }),
});

function courseOf(...labs: string[]) {
  const days = [{ activities: labs.map((lab) => ({ lab })) }];
  return readSyllabus({ 'course.yaml': JSON.stringify({ title: 'Course', days }) }, LABS);
}

test.each([
  ['a course that lists it', ['week', 'first'], [], ['NFS', 'Apache', 'First']],
  ['a result in a class without a course', null, ['week--apache', 'first'], ['First', 'NFS', 'Apache']],
  ['a result outside the course', ['first'], ['week--apache'], ['First', 'Apache']],
  ['made-up results of slides and of the whole lab', null, ['week--nfs--slides', 'week'], []],
])('the columns of a lab with steps, given %s', (_, listed, handedIn, expected) => {
  const columns = columnsOf(handedIn, listed && courseOf(...listed), LABS);

  expect(columns.map(({ title }) => title.en)).toEqual(expected);
  expect(columns.filter(({ isUnknown }) => isUnknown)).toEqual([]);
});

test('a course lists it only once', () => {
  expect(() => courseOf('week', 'week')).toThrow('week');
});

test('each exercise is exported, summed and told to the student by itself', () => {
  const results = ['week--apache', 'week--nfs', 'week--nfs--slides'].map((lab, at): Submission => {
    const verified = { score: { points: at + 1, of: 5, passed: false }, runId: lab } as VerifiedResult;
    return { source: lab, text: lab, label: { name: 'Kim', sender: 'class-1', lab, date: '1', release: '' }, verified };
  });
  const entries = new Map([[memberKey('class-1'), 'Kim']]);
  const gradebook = gradebookOf(results, entries, courseOf('week'), LABS);
  const [[, told = ''] = []] = gradeEntries(gradebook, entries);

  expect(gradebook.rows[0]?.points).toBe(3);
  expect(gradebookCsv(gradebook, 'en').match(/\w+(?=: Points)/g)).toEqual(['NFS', 'Apache']);
  expect(Object.entries(JSON.parse(told))).toMatchObject([
    ['week--nfs', { points: 2 }],
    ['week--apache', { points: 1 }],
  ]);
});
