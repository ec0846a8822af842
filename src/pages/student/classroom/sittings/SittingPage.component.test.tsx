import { render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import type { ToldGrade } from '../../../../classroom/live/protocol';
import type { SittingState, StudentExam } from '../../../../classroom/sittings/protocol';
import { asTranslated } from '../../../../text/translated';
import { setMembership } from '../live/membership';
import SittingPage from './SittingPage';

vi.mock('./sitting', () => ({ sit: vi.fn(), openReview: vi.fn() }));

const FIRST: SittingState = {
  id: 'first',
  lab: 'midterm',
  number: 1,
  startedAt: 1_000,
  deadline: 3_000,
  end: { at: 2_000, by: 'instructor' },
  hasLateInput: false,
};
const RETAKE: SittingState = { ...FIRST, id: 'second', number: 2, startedAt: 4_000, deadline: 6_000, end: undefined };

function show(changes: Partial<StudentExam>, change?: ToldGrade['change'], points = 0): void {
  const exam: StudentExam = {
    lab: 'midterm',
    title: asTranslated('Midterm'),
    minutes: 30,
    sittingsAllowed: 2,
    sittings: [FIRST, RETAKE],
    isBegunEarlier: false,
    areReviewsReleased: false,
    ...changes,
  };
  const grades = { midterm: { points, of: 50, passed: false, change } };

  setMembership({ id: 'class-a', name: 'Student A', code: 'A', invitation: '', course: 0, exams: [exam], grades });
  render(<SittingPage />);
}

test.each([
  ['stands', { isUndone: false }, 'This grade stays, even if you earn more.'],
  ['is a minimum', { isUndone: false, isMinimum: true }, 'An attempt that earns more replaces this grade.'],
  ['was undone', { isUndone: true }, 'Your best graded attempt counts.'],
])('a retake says what counts if a changed grade %s', (_, change, rule) => {
  show({}, { at: 0, reason: 'Void', ...change });

  expect(screen.getByText(/Grade: 0/).parentElement?.lastElementChild).toHaveTextContent(rule);
});

test('full points without a pass may be due to a goal or to a test', () => {
  show({}, undefined, 50);

  expect(screen.getByText(/a required goal or a test that carries none/)).toBeVisible();
});

test('during a retake, an earlier result isn’t said to await its release', () => {
  show({});

  expect(screen.getByRole('region', { name: 'Attempt 1' })).toHaveTextContent('closed while you have an attempt');
  expect(screen.queryByText(/releases it/)).toBeNull();
});

test.each([
  [RETAKE.deadline, 1],
  [RETAKE.deadline - 1, 0],
])('a closing time is shown only if it binds the running sitting: %i', (closesAt, count) => {
  show({ closesAt });

  expect(screen.queryAllByText('Closes')).toHaveLength(count);
});
