import { lazy, Suspense } from 'react';
import type { LabView } from '../../../engine/view';
import { awaitsGrading, shownVerdicts } from '../../../lab/grading/display';
import { scoreOf } from '../../../lab/grading/score';
import { useMessages } from '../../messages';
import { usePolicy } from '../../shared/state/policy';
import { useSession } from '../../shared/state/session';
import { GoOnSlot } from '../stepped/slots';
import { useIsSlides } from '../stepped/use-part';
import { BUTTONS } from './buttons';
import { startExam } from './exam';
import { isChecking, standingVerdicts } from './goal-state';
import { labMessages } from './messages';
import { showResult, useResultView } from './result-view';
import { focusColumn } from './scrolling';

const FinishWork = lazy(() => import('./FinishWork'));

interface Props {
  readonly lab: LabView;
  /** The way to the next step is the main button, and the test is offered only if the goals are met already. */
  readonly isUnderWay?: boolean;
}

/** The buttons that end a lab: its test, its grading and its result. */
export function LabActions({ lab, isUnderWay = false }: Props) {
  const t = useMessages(labMessages);
  const { isSealed } = usePolicy();
  const hasResult = useResultView(({ isAvailable }) => isAvailable);
  const isRunning = useSession(({ exam }) => exam?.state === 'running');
  const isSlides = useIsSlides();
  if (isSlides) return !isUnderWay && <GoOnSlot />;

  const isGraded = !awaitsGrading(lab);
  const isInReach = !isUnderWay || lab.exam !== null || scoreOf(lab.goals, shownVerdicts(lab)).passed;
  const offersTest = isGraded && !lab.without?.exam && !isRunning && isInReach;
  const meetsGoals = !isChecking(lab) && scoreOf(lab.goals, standingVerdicts(lab)).passed;
  const hasPassed = lab.exam?.passed === true && !lab.isExamOutdated;
  const leadsToResult = hasResult && !isUnderWay && (!offersTest || hasPassed || lab.isOver);
  const testLook = isUnderWay || leadsToResult ? 'quiet' : meetsGoals ? 'main' : 'plain';

  const resultButton = (
    <button type="button" className={BUTTONS[leadsToResult ? 'main' : 'quiet']} onClick={showResult}>
      {t.showResult}
    </button>
  );

  return (
    <>
      {leadsToResult && resultButton}
      {offersTest && <TestButton look={testLook} />}
      <Suspense>{(!isGraded || isSealed) && <FinishWork lab={lab} />}</Suspense>
      {hasResult && !leadsToResult && resultButton}
    </>
  );
}

export function TestButton({ look }: { look: keyof typeof BUTTONS }) {
  const t = useMessages(labMessages);

  const start = () => {
    // The button goes while the test runs.
    focusColumn();
    startExam();
  };

  return (
    <button type="button" className={BUTTONS[look]} title={t.testExplained} onClick={start}>
      {t.test}
    </button>
  );
}
