import { render, renderHook, screen } from '@testing-library/react';
import { beforeEach, describe, expect, test } from 'vitest';
import type { LabView } from '../../../engine/view';
import { asTranslated } from '../../../text/translated';
import { useSettings } from '../../shared/state/settings';
import { outcomeOf } from './outcome';
import { openRequirements } from './requirements';
import { testedOutcome, useTestedLab } from './tested-lab';
import { Verdict, VerdictNotes } from './Verdict';

const text = asTranslated('');
const GOALS = ['devices', 'delay', 'saved'];
const REFUSED = { state: 'done', result: { passed: false, faults: [] } } as const;

const labWith = (met: readonly string[], isExamOutdated: boolean): LabView => ({
  id: 'race',
  machines: [],
  goals: GOALS.map((id) => ({ id, text, level: 'required', latched: false })),
  verdicts: GOALS.map((goal) => ({ goal, verdict: met.includes(goal) ? 'met' : 'unmet', reason: text })),
  hints: [],
  exam: REFUSED.result,
  isExamOutdated,
});

test('the goal that a test found open stays in the result until it is met', () => {
  const { result, rerender } = renderHook((lab) => openRequirements(useTestedLab(lab, REFUSED))[0]?.id, {
    initialProps: labWith(['devices'], false),
  });

  rerender(labWith([], true));
  expect(result.current).toBe('delay');

  rerender(labWith(['devices', 'delay'], true));
  expect(result.current).toBe('saved');
});

test('an extended goal that is met after a pass counts at once', () => {
  const passed = { state: 'done', result: { passed: true, faults: [] } } as const;
  const withExtendedGoal = (lab: LabView): LabView => ({
    ...lab,
    goals: lab.goals.map((goal) => (goal.id === 'saved' ? { ...goal, level: 'extended' } : goal)),
  });
  const { result, rerender } = renderHook((lab) => useTestedLab(withExtendedGoal(lab), passed).verdicts, {
    initialProps: labWith(['devices', 'delay'], false),
  });

  rerender(labWith(GOALS, true));
  expect(result.current.map(({ verdict }) => verdict)).toEqual(['met', 'met', 'met']);
});

describe('tiles of unfinished work', () => {
  function Head({ lab: untried }: { lab: LabView }) {
    const lab = { ...untried, exam: { ...REFUSED.result, unscored: [] } };
    const outcome = outcomeOf(lab, null);
    const tested = useTestedLab(lab, outcome.test);
    const shown = testedOutcome(outcome, lab, tested);

    return (
      <main>
        <Verdict lab={tested} outcome={shown} />
        <VerdictNotes lab={tested} outcome={shown} />
      </main>
    );
  }

  const OUT_OF_DATE = /^Out of date.*Test it again\. The tiles show that earlier test\./;

  beforeEach(() => useSettings.setState({ language: 'en' }));

  test('keep their verdict during an experiment, and are out of date once the open goal is met', () => {
    const { rerender } = render(<Head lab={labWith(['devices'], false)} />);

    rerender(<Head lab={labWith([], true)} />);
    expect(screen.getByRole('main')).toHaveTextContent(/^Not passed1 \/ 3 pointsThe tiles earn/);

    rerender(<Head lab={labWith(['devices', 'delay'], true)} />);
    expect(screen.getByRole('main')).toHaveTextContent(OUT_OF_DATE);
  });

  test('are out of date after an experiment and a reload, until the experiment is undone', () => {
    const { rerender } = render(<Head lab={labWith([], true)} />);
    expect(screen.getByRole('main')).toHaveTextContent(OUT_OF_DATE);

    rerender(<Head lab={labWith(['devices'], false)} />);
    expect(screen.getByRole('main')).toHaveTextContent(/^Not passed1 \/ 3 pointsThe tiles earn/);
  });

  test('are out of date after an experiment that began before the goals were graded again', () => {
    const { rerender } = render(<Head lab={{ ...labWith([], false), verdicts: [] }} />);

    rerender(<Head lab={labWith([], true)} />);
    expect(screen.getByRole('main')).toHaveTextContent(OUT_OF_DATE);
  });
});
