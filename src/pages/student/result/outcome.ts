import type { LabView } from '../../../engine/view';
import { shownVerdicts } from '../../../lab/grading/display';
import type { Verdict } from '../../../lab/grading/goals';
import { scoreOf } from '../../../lab/grading/score';
import type { Session } from '../../shared/state/session';
import type { Attempt } from '../drills/attempts';
import { isChecking, standingVerdicts } from '../lab/goal-state';

/** Where graded work stands. */
export interface Outcome {
  /** The running or latest test. */
  readonly test: Session['exam'];
  /** Absent while nothing has decided it. */
  readonly verdict?: 'passed' | 'hinted' | 'failed' | 'outdated';
  /** The test doesn't count, because a required goal is open. Its trials may have run all the same. */
  readonly isRefused: boolean;
  /** At most the test is left to do. */
  readonly isReached: boolean;
  readonly isComplete: boolean;
  /** It is complete, finished or given up. */
  readonly hasEnded: boolean;
}

function verdictOf(lab: LabView, { test, isRefused, isComplete, hasEnded }: Outcome): Outcome['verdict'] {
  if (test && test.state !== 'done') return undefined;

  if (test && !isRefused && !lab.isOver) {
    if (lab.isExamOutdated) return 'outdated';
    if (lab.passMark === undefined) return test.result.passed ? 'passed' : 'failed';
  }

  if (isComplete) return 'passed';
  return test || hasEnded ? 'failed' : undefined;
}

/** `started` is the test that this page has started, and `drill` the student's record of the open drill. */
export function outcomeOf(lab: LabView, started: Session['exam'], drill?: Attempt): Outcome {
  const { goals, trials, exam, passMark } = lab;
  const verdicts = standingVerdicts(lab);
  const meetsGoals = !isChecking(lab) && scoreOf(goals, verdicts).passed;
  const isComplete = meetsGoals && scoreOf(goals, verdicts, trials, exam, passMark).passed;

  const latest = started ?? (exam && ({ state: 'done', result: exam } as const));
  const wasRefused = latest?.state === 'done' && !latest.result.passed && latest.result.faults.length === 0;

  const outcome = {
    // A refusal is no result, and ends with its reason.
    test: wasRefused && meetsGoals ? null : latest,
    isRefused: wasRefused && !meetsGoals,
    // Where points decide, the goals alone don't make the test the next step.
    isReached: passMark === undefined ? meetsGoals : isComplete,
    isComplete,
    hasEnded: isComplete || lab.isOver === true || drill?.outcome === 'gave-up',
  };
  const verdict = verdictOf(lab, outcome);
  const hadHelp = drill?.isHinted || drill?.outcome === 'gave-up';

  return { ...outcome, verdict: verdict === 'passed' && hadHelp ? 'hinted' : verdict };
}

/** What a result's points count. A goal that kept the test from running earns none, even while it still has its tick. */
export function countedVerdicts(lab: LabView, isRefused: boolean): Verdict[] {
  if (!isRefused) return shownVerdicts(lab);

  return shownVerdicts({ verdicts: standingVerdicts(lab), ticks: lab.ticks?.filter(({ kind }) => kind !== 'kept') });
}

/** What gives the result the column, if anything. Merely meeting the goals doesn't: the text may have more to say. */
export function occasionOf(
  lab: LabView,
  { test, isRefused }: Outcome,
  hasStartedTest: boolean,
  isDrillOver: boolean,
): string | undefined {
  if (test?.state === 'running') return 'testing';
  if (lab.isOver || isDrillOver) return 'over';

  // A refusal from before a reload is no news.
  return test && (hasStartedTest || !isRefused) ? 'tested' : undefined;
}

export type MainAction = 'back' | 'test' | 'reopen' | 'next';

/** What a result's main button does: it leads to another try after a failure, and otherwise to the next step. */
export function mainActionOf(lab: LabView, outcome: Outcome, isTask: boolean): MainAction | undefined {
  const { test, verdict, isRefused, isComplete, hasEnded } = outcome;
  if (test?.state === 'running') return undefined;
  if (isTask && !isComplete) return 'reopen';

  const mayTest = !lab.isOver && !lab.without?.exam;
  if (!hasEnded) return mayTest && !isRefused ? 'test' : 'back';

  // A drill that was given up stays failed.
  return mayTest && (verdict === 'outdated' || (verdict === 'failed' && !lab.isDrill)) ? 'test' : 'next';
}
