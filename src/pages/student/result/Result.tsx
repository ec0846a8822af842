import { lazy, Suspense, useEffect, useLayoutEffect, useState } from 'react';
import type { TaskKey } from '../../../drills/tasks/key';
import { isExamCopy } from '../../../engine/policy/attempt-policy';
import type { LabView } from '../../../engine/view';
import { hasScoreCard } from '../../../lab/grading/display';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { usePolicy } from '../../shared/state/policy';
import { latestView, type Session, useSession } from '../../shared/state/session';
import { useMayHandIn } from '../classroom/classroom';
import { askDrill } from '../drills/ask';
import { useAttempts } from '../drills/attempts';
import { isChecking, isScoreKnown } from '../lab/goal-state';
import { useIsChallenge } from '../lab/Mode';
import { announceResult, showText, useResultView } from '../lab/result-view';
import { NextStep } from '../next/NextStep';
import { usePart } from '../stepped/use-part';
import { Cautions } from './Cautions';
import { Closing, Status } from './Closing';
import { DrillAnswerPane } from './drill/DrillAnswerPane';
import { resultMessages } from './messages';
import { mainActionOf, occasionOf, outcomeOf } from './outcome';
import { PartNotes } from './PartNotes';
import { RequirementList } from './RequirementList';
import { ResultFooter } from './ResultFooter';
import { finalRequirements, openRequirements } from './requirements';
import { TestReport } from './test/TestReport';
import { TestTiles } from './test/TestTiles';
import { testedOutcome, useTestedLab } from './tested-lab';
import { Verdict, VerdictNotes } from './Verdict';
import './result-parts.css';

const ExamNote = lazy(() => import('../lab/ExamNote'));
const SittingIntro = lazy(() => import('../classroom/sittings/SittingIntro'));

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

function useOffer(isAvailable: boolean, occasion: string | undefined): void {
  useLayoutEffect(() => {
    useResultView.setState({ isAvailable });
    return () => useResultView.setState({ isAvailable: false });
  }, [isAvailable]);

  useLayoutEffect(() => announceResult(occasion), [occasion]);
}

/** The result of a lab, challenge, task, drill or exam. */
export default function Result({ lab }: { lab: LabView }) {
  const t = useMessages(resultMessages);
  const started = useSession(({ exam }) => exam);
  const hasWork = useSession(({ view }) => view.hasWork);
  const drill = useAttempts(({ attempts }) => (lab.isDrill ? attempts.find((each) => each.lab === lab.id) : undefined));
  const isChallenge = useIsChallenge(lab);
  const policy = usePolicy();
  const { delivery, isSealed } = policy;
  const mayHandIn = useMayHandIn();
  const part = usePart();
  const key = useTaskKey(lab);
  const refusedGoal = useRefusedGoal(started);

  const outcome = outcomeOf(lab, started, drill);
  const tested = useTestedLab(lab, outcome.test);
  const shown = testedOutcome(outcome, lab, tested);
  const { test, isRefused, isReached, isComplete, hasEnded } = outcome;
  const isRunning = test?.state === 'running';
  const isDrillOver =
    lab.isDrill === true && (delivery === 'server' ? !isSealed : (drill?.outcome ?? 'open') !== 'open');
  // Finished work is graded again after a reload.
  const isShown = lab.isOver
    ? isScoreKnown(lab) && key !== undefined
    : test !== null ||
      (isReached && !isSealed && (isComplete || mayHandIn)) ||
      isDrillOver ||
      (hasScoreCard(lab) && !isChecking(lab));

  useOffer(isShown, occasionOf(lab, outcome, started !== null, isDrillOver));

  if (!isShown) return null;

  const countsAsHint = lab.isDrill === true && !isDrillOver;
  const isHelpFree = lab.isOver === true || (!isChallenge && !countsAsHint);
  const help = { lab, countsAsHint };
  const open = isRefused || (hasEnded && hasWork) ? openRequirements(tested) : [];
  const action = mainActionOf(lab, outcome, policy.kind === 'task');
  const isClosed = hasEnded && !isRunning && !isSealed;

  const result = test?.state === 'done' ? test.result : undefined;
  const tiles = test?.state === 'running' ? test.tiles : (result?.tiles ?? []);

  return (
    <section
      className="result exam-result"
      aria-label={t.result}
      data-final={lab.isOver}
      data-exam={test?.state === 'done' ? (test.result.passed ? 'passed' : 'failed') : test?.state}
    >
      {action !== 'back' && (
        <button type="button" className="quiet-button result-back" onClick={showText}>
          <span aria-hidden="true">←</span> {t.back}
        </button>
      )}
      <Verdict lab={tested} outcome={shown} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <section className="lab-scroll" tabIndex={0} aria-label={t.details}>
        <Suspense>{lab.isOver && isExamCopy(policy) && <ExamNote lab={lab} />}</Suspense>
        <Suspense>{lab.isOver && delivery === 'server' && <SittingIntro />}</Suspense>
        {part && !isRunning && <PartNotes lab={tested} outcome={shown} />}
        <TestTiles tiles={tiles} offersReplays={!isRunning} />
        {!isRunning && <Status lab={lab} outcome={outcome} />}
        <VerdictNotes lab={tested} outcome={shown} />
        <RequirementList
          {...help}
          startsAtOnce={isHelpFree && hasWork && (hasEnded || open.some(({ id }) => id === refusedGoal))}
          requirements={lab.isOver ? finalRequirements(lab, key ?? null) : open}
        />
        {test && (
          <TestReport
            {...help}
            test={test}
            opensAtOnce={started !== null}
            startsAtOnce={isHelpFree && started?.state === 'done'}
          />
        )}
        {isDrillOver && !isRunning && <DrillAnswerPane hasGivenUp={drill?.outcome === 'gave-up'} />}
        {isClosed && !lab.isDrill && <Cautions isFinal={lab.isOver} startsAtOnce={lab.isOver} />}
        {!isRunning && <Closing lab={lab} outcome={outcome} />}
        {isClosed && action !== 'next' && !part && <NextStep isAfterResult />}
      </section>
      {action && <ResultFooter action={action} isClosed={isClosed} isRefused={isRefused} task={key?.tasks[0]} />}
    </section>
  );
}
