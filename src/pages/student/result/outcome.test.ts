import { expect, test } from 'vitest';
import type { LabView } from '../../../engine/view';
import { scoreOf } from '../../../lab/grading/score';
import { asTranslated } from '../../../text/translated';
import { countedVerdicts, outcomeOf } from './outcome';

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
