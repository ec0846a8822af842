import { lazy, Suspense, useEffect, useRef, useState } from 'react';
import type { TaskKey } from '../../../drills/tasks/key';
import type { LabView } from '../../../engine/view';
import { hasScoreCard } from '../../../lab/grading/display';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { usePolicy } from '../../shared/state/policy';
import { latestView, type Session, useSession } from '../../shared/state/session';
import { askDrill } from '../drills/ask';
import { useAttempts } from '../drills/attempts';
import { isChecking, isScoreKnown } from '../lab/goal-state';
import { useIsChallenge } from '../lab/Mode';
import { scrollToTop } from '../lab/scrolling';
import { NextStep } from '../next/NextStep';
import { Closing } from './Closing';
import { keepAtTop } from './keep-at-top';
import { resultMessages } from './messages';
import { OwnChanges } from './OwnChanges';
import { outcomeOf } from './outcome';
import { RequirementList } from './RequirementList';
import { finalRequirements, openRequirements } from './requirements';
import { TestReport } from './test/TestReport';
import { Verdict } from './Verdict';
import './result-parts.css';

const DrillAnswer = lazy(() => import('./drill/DrillAnswer'));

/** Undefined until it is known, and null unless the work is a finished task or drawn exam. */
function useTaskKey({ hasTasks, isOver }: LabView): TaskKey | null | undefined {
  const [key, setKey] = useState<TaskKey | null>();
  const isDue = hasTasks && isOver;

  useEffect(() => {
    if (!isDue) return;

    askDrill('taskKey').then(setKey, (error) => {
      setKey(null);
      showError(error);
    });
  }, [isDue]);

  return isDue ? key : null;
}

/** The goal that kept the latest test from running. The goals after it aren't explained unasked as the work goes on. */
function useRefusedGoal(test: Session['exam']): string | undefined {
  const [goal, setGoal] = useState<string>();

  useEffect(() => {
    const { lab, hasWork } = latestView();
    setGoal(test?.state === 'done' && lab && hasWork ? openRequirements(lab)[0]?.id : undefined);
  }, [test]);

  return goal;
}

/** The result of a lab, challenge, task, drill or exam. */
export default function Result({ lab }: { lab: LabView }) {
  const t = useMessages(resultMessages);
  const started = useSession(({ exam }) => exam);
  const hasWork = useSession(({ view }) => view.hasWork);
  const drill = useAttempts(({ attempts }) => (lab.isDrill ? attempts.find((each) => each.lab === lab.id) : undefined));
  const isChallenge = useIsChallenge(lab);
  const { delivery, isSealed } = usePolicy();
  const key = useTaskKey(lab);
  const refusedGoal = useRefusedGoal(started);
  const box = useRef<HTMLElement>(null);

  const outcome = outcomeOf(lab, started, drill);
  const { test, isRefused, isReached, hasEnded } = outcome;
  const isRunning = test?.state === 'running';
  const isDrillOver =
    lab.isDrill === true && (delivery === 'server' ? !isSealed : (drill?.outcome ?? 'open') !== 'open');
  // Finished work is graded again after a reload.
  const isShown = lab.isOver
    ? isScoreKnown(lab) && key !== undefined
    : test !== null || isReached || isDrillOver || (hasScoreCard(lab) && !isChecking(lab));

  // The buttons that lead here are in the header and the footer, so the result may be far away.
  const hasArrived = hasEnded && (lab.isOver || lab.isDrill || lab.without?.exam);
  const testState = started?.state;
  const hasPassed = started?.state === 'done' && started.result.passed;
  useEffect(() => {
    if (!isShown || !box.current || !(hasArrived || testState)) return;

    scrollToTop(box.current);
    // A failure's cards scroll themselves into sight.
    return hasPassed ? keepAtTop(box.current) : undefined;
  }, [isShown, hasArrived, testState, hasPassed]);

  if (!isShown) return null;

  const countsAsHint = lab.isDrill === true && !isDrillOver;
  const isHelpFree = lab.isOver === true || (!isChallenge && !countsAsHint);
  const help = { lab, countsAsHint };
  const open = isRefused || (hasEnded && hasWork) ? openRequirements(lab) : [];
  const isClosed = hasEnded && !isRunning && !isSealed;

  return (
    <section
      ref={box}
      className="result exam-result"
      aria-label={t.result}
      data-final={lab.isOver}
      data-exam={test?.state === 'done' ? (test.result.passed ? 'passed' : 'failed') : test?.state}
    >
      <Verdict lab={lab} outcome={outcome} />
      <RequirementList
        {...help}
        startsAtOnce={isHelpFree && hasWork && (hasEnded || open.some(({ id }) => id === refusedGoal))}
        requirements={lab.isOver ? finalRequirements(lab, key ?? null) : open}
      />
      {test && <TestReport {...help} test={test} startsAtOnce={isHelpFree && testState === 'done'} />}
      <Suspense>{isDrillOver && !isRunning && <DrillAnswer hasGivenUp={drill?.outcome === 'gave-up'} />}</Suspense>
      {isClosed && !lab.isDrill && <OwnChanges isFinal={lab.isOver} startsAtOnce={lab.isOver} />}
      {!isRunning && <Closing lab={lab} outcome={outcome} />}
      {isClosed && <NextStep isAfterResult />}
    </section>
  );
}
