import { lazy, type ReactNode, Suspense } from 'react';
import type { LabView } from '../../../engine/view';
import { awaitsGrading } from '../../../lab/grading/display';
import { isScored, scoreOf } from '../../../lab/grading/score';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { startExam } from './exam';
import { isChecking, progressOf } from './goal-state';
import { labMessages } from './messages';

const FinishWork = lazy(() => import('./FinishWork'));

/** One row: the progress, the way to the goals, and the action that ends the lab. */
export function LabFooter({ lab, children }: { lab: LabView; children: ReactNode }) {
  const t = useMessages(labMessages);
  const isGraded = !awaitsGrading(lab);
  return (
    <footer className="lab-footer">
      {isGraded ? <Progress lab={lab} /> : <span className="goals-count">{t.notGraded}</span>}
      {children}
      <Suspense>{isGraded ? !lab.without?.exam && <TestButton lab={lab} /> : <FinishWork lab={lab} />}</Suspense>
    </footer>
  );
}

function Progress({ lab }: { lab: LabView }) {
  const { progress } = useMessages().lab;
  const t = useMessages(labMessages);
  const { met, of } = progressOf(lab);
  const hasPoints = isScored(lab.goals) || Boolean(lab.trials?.length);
  const score = scoreOf(lab.goals, lab.verdicts, lab.trials, lab.exam);
  const counts = [...(lab.isDrill ? [] : [progress(met, of)]), ...(hasPoints ? [t.points(score)] : [])];
  return (
    <>
      <progress value={met} max={of} aria-label={t.goals} />
      <span className="goals-count" role="status">
        {isChecking(lab) ? t.checking : counts.join(' · ')}
      </span>
    </>
  );
}

function TestButton({ lab: { goals, verdicts, exam } }: { lab: LabView }) {
  const t = useMessages(labMessages);
  const isRunning = useSession((session) => session.exam?.state === 'running');
  const isDue = verdicts.length > 0 && scoreOf(goals, verdicts).passed && !exam?.passed;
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
