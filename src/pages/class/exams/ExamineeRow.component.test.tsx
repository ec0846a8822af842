import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { memberKey, ROSTER } from '../../../classroom/gradebook/entries';
import { gradebookOf } from '../../../classroom/gradebook/gradebook';
import { senderKey } from '../../../classroom/gradebook/students';
import { OVERRIDE } from '../../../classroom/grades/keys';
import type { Override } from '../../../classroom/grades/overrides';
import type { LiveStudent } from '../../../classroom/live/protocol';
import { type Examinee, examineesOf } from '../../../classroom/sittings/examinees';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import type { Sitting } from '../../../classroom/sittings/sitting';
import { asTranslated } from '../../../text/translated';
import { ExamineeRow } from './ExamineeRow';

vi.mock('../gradebook/ChangeGrade', () => ({ GradeButtons: () => null }));

const NOW = 5_000;
const STUDENT = { id: 'class-a', name: 'Student A', code: 'A', hasCluster: true };
const RUNNING: Sitting = {
  id: 'first',
  student: STUDENT.id,
  name: STUDENT.name,
  lab: 'midterm',
  number: 1,
  paper: '',
  seed: 0,
  startedAt: 0,
  deadline: 9_000,
  branches: [{ id: 'a', openedAt: 0, inherited: 0, onTime: 1, length: 1, lastInputAt: 0 }],
  inputBytes: 0,
};
const COLLECTED: Sitting = { ...RUNNING, stopped: { at: 1_000, by: 'instructor' } };

interface Case {
  readonly sittings: readonly Sitting[];
  readonly entries?: readonly [string, string][];
  readonly live?: LiveStudent;
  readonly changes?: ExamOverview['changes'];
}

function show({ sittings, entries = [], live = STUDENT, changes = [] }: Case): void {
  const title = asTranslated('Midterm');
  const exam: ExamOverview = {
    lab: 'midterm',
    title,
    isInCourse: true,
    changes,
    sittings,
    held: [],
    begunEarlier: [],
    uninvited: [],
    sharedBrowsers: [],
  };
  const allEntries = new Map([[memberKey(STUDENT.id), STUDENT.name], ...entries]);
  const gradebook = gradebookOf([], allEntries, null, [{ id: exam.lab, title }]);
  const examinee = examineesOf(exam, gradebook).find(({ id }) => id === STUDENT.id) as Examinee;

  render(
    <table>
      <tbody>
        <ExamineeRow exam={exam} examinee={examinee} live={live} now={NOW} />
      </tbody>
    </table>,
  );
}

const press = (name: string) => userEvent.click(screen.getByRole('button', { name }));

function changedGrade(isMinimum: boolean): [string, string] {
  const to = { points: 0, of: 50, passed: false };
  const person = senderKey(STUDENT.name, STUDENT.id);
  const override: Override = { person, lab: 'midterm', number: 1, at: 2_000, to, isMinimum, reason: 'Void' };
  return [`${OVERRIDE}1`, JSON.stringify(override)];
}

test('allowing a new sitting warns that a changed grade stays', async () => {
  show({ sittings: [COLLECTED], entries: [changedGrade(false)] });
  expect(screen.queryByText(/A later sitting doesn’t count/)).toBeNull();

  await press('Details');
  await press('Allow a new sitting');
  expect(screen.getByText(/You have set this grade to 0 \/ 50, and it stays/)).toBeInTheDocument();
  expect(screen.queryByText(/best sitting counts/)).toBeNull();
});

test.each([false, true])('a retake is noted unless a better result still counts: %s', (isMinimum) => {
  show({ sittings: [COLLECTED, { ...RUNNING, id: 'second', number: 2 }], entries: [changedGrade(isMinimum)] });

  expect(screen.queryAllByText(/A later sitting doesn’t count/)).toHaveLength(isMinimum ? 0 : 1);
});

test.each([
  { sat: 1, notes: 1 },
  { sat: 2, notes: 0 },
])('a grade that was set after $sat of two allowed sittings has $notes notes', ({ sat, notes }) => {
  show({
    sittings: [COLLECTED, { ...COLLECTED, id: 'second', number: 2 }].slice(0, sat),
    entries: [changedGrade(false)],
    changes: [{ id: 'a', lab: 'midterm', at: 0, action: { kind: 'allow-sitting', student: STUDENT.id, number: 2 } }],
  });

  expect(screen.queryAllByText(/A later sitting doesn’t count/)).toHaveLength(notes);
});

test.each([
  [4_000, 0],
  [20_000, 1],
])('after %i ms of silence, collecting gives %i warnings', async (silence, count) => {
  show({ sittings: [RUNNING], live: { ...STUDENT, status: {}, silence } });
  await press('Collect');

  expect(screen.queryAllByText(/Not heard from recently.*Student A/)).toHaveLength(count);
});

test.each([false, true])('a collected sitting can be reopened unless its finish arrived late: %s', (isFinishedLate) => {
  show({ sittings: [{ ...COLLECTED, branches: COLLECTED.branches.map((branch) => ({ ...branch, isFinishedLate })) }] });

  expect(screen.queryAllByRole('button', { name: 'Reopen' })).toHaveLength(isFinishedLate ? 0 : 1);
});

test.each([
  ['Student A', 0],
  ['Student B', 1],
])('with only %s on the roster, Student A has %i marks', (name, count) => {
  show({ sittings: [], entries: [[ROSTER, JSON.stringify([{ name, id: '1', email: '' }])]] });

  expect(screen.queryAllByText('Not on the roster')).toHaveLength(count);
});
