import { render, screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import type { ExamResult, Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { useSettings } from '../../shared/state/settings';
import { outcomeOf } from './outcome';
import { Verdict, VerdictNotes } from './Verdict';

const text = { en: 'Text.', ko: 'Text.' };

const GOALS: Goal[] = [
  { id: 'built', level: 'required', latched: false, text, weight: 6 },
  { id: 'safe', level: 'required', latched: false, text, weight: 0, guard: true },
];

const REFUSED: ExamResult = { passed: false, faults: [] };

const tested = (verdict: 'passed' | 'failed'): ExamResult => ({
  passed: verdict === 'passed',
  faults: [{ id: 'weaknesses', title: text, detail: text, verdict, watchedMs: 0 }],
});

function headOf(met: string[], exam: ExamResult) {
  const verdicts = GOALS.map(
    ({ id }) => ({ goal: id, verdict: met.includes(id) ? 'met' : 'unmet', reason: text }) as const,
  );
  const trials = [{ id: 'weaknesses', title: text, weight: 0 }];
  const lab: LabView = { id: 'lab', machines: [], goals: GOALS, verdicts, hints: [], trials, exam };

  render(<Verdict lab={lab} outcome={outcomeOf(lab, null)} />);
  return screen.getByRole('status');
}

beforeEach(() => useSettings.setState({ language: 'en' }));

test.each([
  ['a failed test', ['built', 'safe'], tested('failed'), /^Not passed6 \/ 6 pointsAll points .* a test /],
  ['a broken guard', ['built'], REFUSED, /^Not passed6 \/ 6 pointsAll points .* a required goal /],
  ['missing points', ['safe'], REFUSED, /^Not passed0 \/ 6 points$/],
  ['a pass', ['built', 'safe'], tested('passed'), /^Passed6 \/ 6 points$/],
])('the verdict and the points agree after %s', (_, met, exam, expected) => {
  expect(headOf(met, exam)).toHaveTextContent(expected);
});

test.each([
  ['unsettled', true],
  ['unmet', false],
] as const)('a refusal for a goal that is %s says whether grading goes on', (verdict, isSaid) => {
  const verdicts = [{ goal: 'built', verdict, reason: text }];
  const lab: LabView = { id: 'lab', machines: [], goals: GOALS, verdicts, hints: [], exam: REFUSED };
  render(<VerdictNotes lab={lab} outcome={outcomeOf(lab, null)} />);

  expect(screen.getByText(/Meet all required goals/).textContent?.includes('still being checked')).toBe(isSaid);
});

test.each([
  ['not graded yet', []],
  ['still being checked', [{ goal: 'built', verdict: 'unsettled', reason: text, isChecking: true }]],
] as const)('a stored result has no score while its goals are %s', (_, verdicts) => {
  const exam = tested('failed');
  const lab: LabView = { id: 'lab', machines: [], goals: GOALS, verdicts: [...verdicts], hints: [], exam };
  render(<Verdict lab={lab} outcome={outcomeOf(lab, null)} />);

  expect(screen.getByRole('status')).toHaveTextContent(/^Not passed$/);
});
