import { expect, test } from 'vitest';
import type { LabView } from '../../../engine/view';
import { scoreOf } from '../../../lab/grading/score';
import { asTranslated } from '../../../text/translated';
import { countedVerdicts, mainActionOf, type Outcome, occasionOf, outcomeOf } from './outcome';

const text = asTranslated('');

function pointsWith(ticks: LabView['ticks']): number {
  const lab: LabView = {
    id: 'race',
    machines: [],
    goals: ['devices', 'delay'].map((id) => ({ id, text, level: 'required', latched: false })),
    verdicts: [
      { goal: 'devices', verdict: 'met', reason: text },
      { goal: 'delay', verdict: 'unmet', reason: text },
    ],
    ticks,
    hints: [],
    exam: null,
  };
  const { isRefused } = outcomeOf(lab, { state: 'done', result: { passed: false, faults: [] } });

  return scoreOf(lab.goals, countedVerdicts(lab, isRefused)).points;
}

test('a refused test has the same points whether or not the open goal still has its tick', () => {
  expect(pointsWith([{ goal: 'delay', kind: 'kept' }])).toBe(1);
  expect(pointsWith([])).toBe(1);
});

const LAB: LabView = { id: 'lab', machines: [], goals: [], verdicts: [], hints: [], exam: null };
const TESTED: Outcome = {
  test: { state: 'done', result: { passed: false, faults: [] } },
  isRefused: false,
  isReached: true,
  isComplete: false,
  hasEnded: false,
};

test.each<[string, string, Partial<Outcome>, Partial<LabView>]>([
  ['a refused test', 'back', { isRefused: true }, {}],
  ['a failed test', 'test', { verdict: 'failed' }, {}],
  ['a pass', 'next', { verdict: 'passed', hasEnded: true }, {}],
  ['a pass that is out of date', 'test', { verdict: 'outdated', hasEnded: true }, {}],
  ['a drill that was given up', 'next', { verdict: 'failed', hasEnded: true }, { isDrill: true }],
  ['a failed exam', 'next', { verdict: 'failed', hasEnded: true }, { isOver: true }],
])('after %s, the main action is "%s"', (_, action, outcome, lab) => {
  expect(mainActionOf({ ...LAB, ...lab }, { ...TESTED, ...outcome }, false)).toBe(action);
});

test('a test brings the result up, but neither met goals nor an old refusal do', () => {
  expect(occasionOf(LAB, TESTED, false, false)).toBe('tested');
  expect(occasionOf(LAB, { ...TESTED, test: null }, false, false)).toBeUndefined();
  expect(occasionOf(LAB, { ...TESTED, isRefused: true }, false, false)).toBeUndefined();
  expect(occasionOf(LAB, { ...TESTED, isRefused: true }, true, false)).toBe('tested');
});
