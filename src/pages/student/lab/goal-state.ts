import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { awaitsGrading, hasScoreCard, shownVerdicts, type Tick } from '../../../lab/grading/display';
import type { Verdict } from '../../../lab/grading/goals';
import { countedGoals, scoreOf } from '../../../lab/grading/score';
import { survivalOf } from '../../../views/tiles/survival';
import type { TestTile } from '../../../views/tiles/tile-view';

export const verdictOn = ({ id }: Goal, { verdicts }: LabView): Verdict | undefined =>
  verdicts.find(({ goal }) => goal === id);

export const tickOn = ({ id }: Goal, { ticks }: LabView): Tick | undefined => ticks?.find(({ goal }) => goal === id);

/** The lab has not been graded since it was opened. */
export const isChecking = ({ verdicts }: LabView): boolean => verdicts.length === 0;

/** A goal whose slow check is running may be met, so counting it as open would understate the score. */
export const isScoreKnown = (lab: LabView): boolean =>
  !isChecking(lab) && lab.goals.every((goal) => !verdictOn(goal, lab)?.isChecking || tickOn(goal, lab));

const isTicked = ({ id }: Goal, lab: LabView) =>
  shownVerdicts(lab).some(({ goal, verdict }) => goal === id && verdict === 'met');

/** A latent goal is met while a fault is still hidden, so it doesn't look met until the test is passed. */
export const awaitsTest = (goal: Goal, lab: LabView): boolean =>
  goal.latent === true && lab.exam?.passed !== true && isTicked(goal, lab);

/** Whether a goal is shown without a tick. */
export const isOpen = (goal: Goal, lab: LabView): boolean => !isTicked(goal, lab) || awaitsTest(goal, lab);

export const isOptionalQuestion = ({ question, level }: Goal): boolean => Boolean(question) && level !== 'required';

export const isBrokenGuard = (goal: Goal, lab: LabView): boolean =>
  goal.guard === true && verdictOn(goal, lab)?.verdict === 'unmet' && isOpen(goal, lab);

/** The goals that keep their ticks although they are known not to hold at the moment. */
export const interruptedGoals = (lab: LabView): Goal[] =>
  lab.goals.filter((goal) => tickOn(goal, lab)?.kind === 'kept' && !verdictOn(goal, lab)?.isChecking);

/** The verdicts that decide whether the lab is finished: a recheck changes nothing, but an interruption does. */
export const standingVerdicts = (lab: LabView): Verdict[] =>
  lab.verdicts.map((each) =>
    each.isChecking && lab.ticks?.some(({ goal, kind }) => goal === each.goal && kind === 'kept')
      ? { ...each, verdict: 'met' }
      : each,
  );

/** Until then, the result's code isn't loaded. */
export function mayHaveResult(lab: LabView): boolean {
  if (awaitsGrading(lab)) return false;

  return lab.exam !== null || lab.isDrill || hasScoreCard(lab) || scoreOf(lab.goals, standingVerdicts(lab)).passed;
}

/** In a staged lab, the disaster to work on. */
export const openDisaster = ({ exam, plannedTiles }: LabView): TestTile | undefined =>
  (exam?.tiles ?? plannedTiles)?.find((tile) => tile.isOpen);

/** What the count of goals shows. Most goals of a drill are met from the start, so its progress is the causes repaired. */
export function progressOf(lab: LabView): { met: number; of: number } {
  if (lab.plannedTiles) return survivalOf(lab.exam?.tiles ?? lab.plannedTiles);
  if (lab.isDrill || lab.hasTasks) {
    const { points, of } = scoreOf(lab.goals, shownVerdicts(lab), lab.trials, lab.exam);
    return { met: points, of };
  }
  const goals = countedGoals(lab.goals);
  return { met: goals.filter((goal) => !isOpen(goal, lab)).length, of: goals.length };
}

/** For a student who has moved past an open step: the goals after it have earned their points all the same. */
export const withoutHeldTicks = (lab: LabView): LabView => ({
  ...lab,
  ticks: lab.ticks?.filter(({ kind }) => kind !== 'early'),
});
