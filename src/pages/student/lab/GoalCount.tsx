import type { LabView } from '../../../engine/view';
import { awaitsGrading, shownVerdicts } from '../../../lab/grading/display';
import { isScored, scoreOf } from '../../../lab/grading/score';
import { useMessages } from '../../messages';
import { useIsSlides } from '../stepped/use-part';
import { interruptedGoals, isBrokenGuard, isScoreKnown, progressOf } from './goal-state';
import { labMessages } from './messages';

/** The goals that are met and the points so far. */
export function GoalCount({ lab }: { lab: LabView }) {
  const { progress } = useMessages().lab;
  const t = useMessages(labMessages);
  const isSlides = useIsSlides();
  if (awaitsGrading(lab)) return <span className="goals-count">{t.notGraded}</span>;

  const { met, of } = progressOf(lab);
  const hasPoints = !isSlides && (isScored(lab.goals) || Boolean(lab.trials?.length));
  const score = scoreOf(lab.goals, shownVerdicts(lab), lab.trials, lab.exam);
  // Guards aren't counted, so a full count alone would read as finished.
  const broken = met === of ? lab.goals.filter((goal) => isBrokenGuard(goal, lab)).length : 0;
  // A goal keeps its tick, but the exercise doesn't begin until the slides' required goals hold again.
  const interrupted = isSlides ? interruptedGoals(lab).filter(({ level }) => level === 'required').length : 0;
  const goalCounts = [
    progress(met, of),
    ...(broken > 0 ? [t.brokenGuards(broken)] : []),
    ...(interrupted > 0 ? [t.interruptedGoals(interrupted)] : []),
  ];
  // The instructor's side runs the test itself, so the grade may be higher already.
  const isUntested =
    !lab.exam && lab.trials?.some(({ weight }) => weight > 0) && scoreOf(lab.goals, shownVerdicts(lab)).passed;
  const points = isUntested && !lab.isDrill ? t.beforeTest(t.points(score)) : t.points(score);
  const counts = [...(lab.isDrill || lab.hasTasks ? [] : goalCounts), ...(hasPoints ? [points] : [])];

  return (
    <>
      <span className="goals-count" role="status">
        {isScoreKnown(lab) ? counts.join(' · ') : t.checking}
      </span>
      {lab.isRechecking && isScoreKnown(lab) && <span className="goals-rechecking">{t.checking}</span>}
    </>
  );
}
