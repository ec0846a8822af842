import { useRef } from 'react';
import type { LabView } from '../../../engine/view';
import type { Session } from '../../shared/state/session';
import { isChecking } from '../lab/goal-state';
import type { Outcome } from './outcome';
import { openRequirements } from './requirements';

/**
 * The lab with the verdicts of the work that was tested. An experiment, such as cutting a link, costs goals for a while,
 * and mustn't replace the explanation or the points that the student is reading.
 */
export function useTestedLab(lab: LabView, test: Session['exam']): LabView {
  const tested = useRef<LabView>(undefined);
  const wasRunning = useRef(false);

  const isRunning = test?.state === 'running';
  const isCurrent = isRunning ? !wasRunning.current : !lab.isExamOutdated;
  wasRunning.current = isRunning;
  if (isCurrent && !isChecking(lab)) tested.current = lab;

  if (isCurrent || !tested.current || test?.state !== 'done' || lab.isOver) return lab;

  // Once the goal that was open is met, its explanation has done its job. If none was, any further goal adds points.
  const { verdicts, ticks } = tested.current;
  const [open] = openRequirements(tested.current);
  const awaited = open ? [open.id] : verdicts.filter(({ verdict }) => verdict === 'unmet').map(({ goal }) => goal);
  if (lab.verdicts.some(({ goal, verdict }) => awaited.includes(goal) && verdict === 'met')) return lab;

  return { ...lab, verdicts, ticks };
}

/**
 * The outcome to show with `tested`. A reload forgets the tested verdicts, and meeting the open goal ends them. The
 * findings are then of other work than the tiles.
 */
export function testedOutcome(outcome: Outcome, lab: LabView, tested: LabView): Outcome {
  const { test, isRefused } = outcome;
  const hasTiles = isRefused && test?.state === 'done' && test.result.unscored !== undefined;

  return hasTiles && lab.isExamOutdated && !lab.isOver && tested === lab
    ? { ...outcome, verdict: 'outdated' }
    : outcome;
}
