import { render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { gradebookOf } from '../../../classroom/gradebook/gradebook';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import type { Sitting } from '../../../classroom/sittings/sitting';
import { readSyllabus } from '../../../course/syllabus/read';
import { asTranslated } from '../../../text/translated';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { LiveRow } from './LiveRow';

vi.mock('./actions', () => ({}));

const DEADLINE = 60_000;
const sittings: readonly Sitting[] = [{ student: 'a', deadline: DEADLINE } as Sitting];
const EXAM = { lab: 'midterm', title: asTranslated('Midterm'), sittings } as ExamOverview;

test.each([
  ['the exam of a running sitting', 0, 1, /^Midterm[^/]* left$/],
  ['no lab without progress', DEADLINE, 0, /^$/],
  ['a lab with progress', DEADLINE, 1, /^First lab.*1 \/ 8$/],
])('a student who has not reported since a restart is shown in %s', (_, now, met, expected) => {
  const recorded = { activity: { id: 'first', title: asTranslated('First lab') }, progress: { met, of: 8 } };
  const student = { id: 'a', name: 'Student A', code: 'A', hasCluster: true, recorded };
  const gradebook = gradebookOf([], new Map(), null, []);
  render(
    <table>
      <tbody>
        <LiveRow student={student} gradebook={gradebook} exams={{ now, exams: [EXAM] }} open={() => {}} />
      </tbody>
    </table>,
  );

  expect(screen.getAllByRole('cell')[1]?.textContent).toMatch(expected);
});

test('a row has the step, the headline and the error, all as text', () => {
  const status = {
    activity: { id: 'week--lvm--slides', title: asTranslated('LVM'), step: { number: 3, kind: 'slides' } as const },
    headline: { text: asTranslated('<img src=x> is stopped'), isWarning: true },
    error: { machine: 'node1', line: 'pcs status', output: 'Error: <b>no cluster</b>', age: 0 },
  };
  const student = { id: 'a', name: 'Student A', code: 'A', hasCluster: true, status };
  render(
    <table>
      <tbody>
        <LiveRow student={student} gradebook={gradebookOf([], new Map(), null, [])} open={() => {}} />
      </tbody>
    </table>,
  );

  expect(screen.getByRole('row')).toHaveTextContent(
    /Step 3, slides.*LVM.*<img src=x> is stopped.*node1# pcs status.*Error: <b>no cluster<\/b>/,
  );
});

test.each([
  ['whole-course--cluster--slides', true],
  ['whole-course-2025--cluster--slides', false],
  ['first-cluster', false],
])('in a class of the 2025 edition, %s is called the other edition: %s', (id, isOther) => {
  const files = { 'course.yaml': 'title: Week\ndays: [{activities: [{lab: whole-course-2025}]}]' };
  const gradebook = gradebookOf([], new Map(), readSyllabus(files, ASSIGNABLE_LABS), ASSIGNABLE_LABS);
  const status = { activity: { id, title: asTranslated('The first cluster') } };
  const student = { id: 'a', name: 'Student A', code: 'A', hasCluster: true, status };
  render(
    <table>
      <tbody>
        <LiveRow student={student} gradebook={gradebook} open={() => {}} />
      </tbody>
    </table>,
  );

  expect(screen.queryByText(/other edition/) !== null).toBe(isOther);
});
