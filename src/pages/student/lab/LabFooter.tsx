import { lazy, type ReactNode, Suspense } from 'react';
import type { LabView } from '../../../engine/view';
import { awaitsGrading, shownVerdicts } from '../../../lab/grading/display';
import { isScored, scoreOf } from '../../../lab/grading/score';
import { useMessages } from '../../messages';
import { usePolicy } from '../../shared/state/policy';
import { useSession } from '../../shared/state/session';
import { startExam } from './exam';
import { isChecking, isScoreKnown, progressOf, standingVerdicts } from './goal-state';
import { labMessages } from './messages';

const FinishWork = lazy(() => import('./FinishWork'));

interface Props {
  readonly lab: LabView;
  /** Further steps follow, so the test is offered only if the goals are met already. */
  readonly isUnderWay: boolean;
  readonly children: ReactNode;
}

/** One row: the progress, the way to the rest of the text, and the action that ends the lab. */
export function LabFooter({ lab, isUnderWay, children }: Props) {
  const t = useMessages(labMessages);
  const { isSealed } = usePolicy();
  const isGraded = !awaitsGrading(lab);
  return (
    <footer className="lab-footer">
      {isGraded ? <Progress lab={lab} /> : <span className="goals-count">{t.notGraded}</span>}
      {children}
      <Suspense>
        {isGraded && !lab.without?.exam && <TestButton lab={lab} isUnderWay={isUnderWay} />}
        {(!isGraded || isSealed) && <FinishWork lab={lab} />}
      </Suspense>
    </footer>
  );
}

function Progress({ lab }: { lab: LabView }) {
  const { progress } = useMessages().lab;
  const t = useMessages(labMessages);
  const { met, of } = progressOf(lab);
  const hasPoints = isScored(lab.goals) || Boolean(lab.trials?.length);
  const score = scoreOf(lab.goals, shownVerdicts(lab), lab.trials, lab.exam);
  const counts = [...(lab.isDrill || lab.hasTasks ? [] : [progress(met, of)]), ...(hasPoints ? [t.points(score)] : [])];
  return (
    <>
      <progress value={met} max={of} aria-label={t.goals} />
      <span className="goals-count" role="status">
        {isScoreKnown(lab) ? counts.join(' · ') : t.checking}
      </span>
    </>
  );
}

function TestButton({ lab, isUnderWay }: Omit<Props, 'children'>) {
  const { goals, exam } = lab;
  const t = useMessages(labMessages);
  const isRunning = useSession((session) => session.exam?.state === 'running');
  const isDue = !isChecking(lab) && scoreOf(goals, standingVerdicts(lab)).passed && !exam?.passed;
  if (isUnderWay && !isDue && !isRunning && !exam && !scoreOf(goals, shownVerdicts(lab)).passed) return null;
  return (
    <button
      type="button"
      className={isDue ? 'button primary' : 'button'}
      title={t.testExplained}
      // A disabled button would lose the focus.
      aria-disabled={isRunning}
      onClick={isRunning ? undefined : startExam}
    >
      {t.test}
    </button>
  );
}
