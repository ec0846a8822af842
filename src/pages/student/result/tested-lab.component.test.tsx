import { renderHook } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { LabView } from '../../../engine/view';
import { asTranslated } from '../../../text/translated';
import { openRequirements } from './requirements';
import { useTestedLab } from './tested-lab';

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
