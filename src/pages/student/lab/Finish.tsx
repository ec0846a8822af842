import { lazy, Suspense, useEffect, useRef } from 'react';
import type { LabView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { scoreOf } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useMayHandIn } from '../classroom/classroom';
import { isUnfinishedByRegrade, useGrade } from '../classroom/grades';
import { EXTRAS } from '../dock/extras';
import { openExtra } from '../dock/panels';
import { isChecking, standingVerdicts } from './goal-state';
import { isImported } from './import-state';
import { switchMode, useIsChallenge } from './Mode';
import { labMessages } from './messages';
import { scrollToTop } from './scrolling';

const Keepsakes = lazy(() => import('../finale/Keepsakes'));
const RegradedOutcome = lazy(async () => ({ default: (await import('../classroom/LabStanding')).RegradedOutcome }));

/** After the text: what is left to do once the required goals are met, and where to go from here. */
export function Finish({ lab }: { lab: LabView }) {
  const t = useMessages(labMessages);
  const translate = useTranslate();
  const marks = useSession((session) => session.view.marks);
  const grade = useGrade(lab.id);
  const isChallenge = useIsChallenge(lab);
  const { goals, trials, exam, passMark } = lab;
  const verdicts = standingVerdicts(lab);
  // An imported lab or a drill is not part of the course, so it has no next lab.
  const isStandalone = isImported(lab.id);
  const mayHandIn = useMayHandIn();
  const isComplete = !isChecking(lab) && scoreOf(goals, verdicts, trials, exam, passMark).passed;
  // Where points decide, the goals alone don't make the test the next step, and a finished exam has its score card.
  const isReached = passMark === undefined ? !isChecking(lab) && scoreOf(goals, verdicts).passed : isComplete;
  const note = useRef<HTMLDivElement>(null);
  const wasComplete = useRef(isComplete);
  useEffect(() => {
    // In a lab with a test, its result leads here.
    if (isComplete && !wasComplete.current && lab.without?.exam) scrollToTop(note.current);
    wasComplete.current = isComplete;
  }, [isComplete, lab.without?.exam]);
  useEffect(() => {
    // In a secure context, the offline copy has every lab.
    if (isReached && !isStandalone && !isSecureContext)
      import('../path/onward').then(({ prefetchNextLab }) => prefetchNextLab(lab.id)).catch(showError);
  }, [isReached, isStandalone, lab.id]);
  // A failed test has said what is left to do.
  const hasFailed = !isComplete && Boolean(exam?.faults.length) && !lab.isExamOutdated;
  if (lab.gradeAfterRestart || !isReached || (hasFailed && !mayHandIn)) return null;
  const isTestOpen = !lab.without?.exam && !exam?.passed;
  const openNext = async () => (await import('../path/onward')).onward(lab.id, isChallenge);
  const tryChallenge = () => {
    switchMode(lab, 'challenge');
    act.reset();
  };
  // A drill's goals can be met before any repair.
  const pending = goals.some(({ latent }) => latent) ? t.examDecides : t.examRequired(scoreOf([], [], trials).of);
  const labCompleted = !lab.hasChallenge ? t.complete : t.completedIn[isChallenge ? 'challenge' : 'guided'];
  const completed = lab.isDrill ? t.solved : labCompleted;
  const outcome = !isComplete && !grade?.passed ? pending : isTestOpen ? t.examOffered : completed;
  return (
    <div ref={note} className="finish" role="status">
      {!hasFailed && (
        <p>
          <Suspense>
            {isUnfinishedByRegrade(grade) ? <RegradedOutcome lab={lab.id} text={outcome} /> : outcome}
          </Suspense>
        </p>
      )}
      <Suspense>{isComplete && !lab.isDrill && !lab.sitting && <Keepsakes lab={lab} />}</Suspense>
      {isComplete && !isStandalone && (
        <button
          type="button"
          className={isTestOpen ? 'button' : 'button primary'}
          onClick={() => void openNext().catch(showError)}
        >
          {t.nextLab}
        </button>
      )}
      {mayHandIn && (
        <button type="button" className="button" onClick={() => openExtra('hand-in')}>
          {translate(EXTRAS['hand-in'].title)}
        </button>
      )}
      {isComplete && !isStandalone && lab.hasChallenge && !entryOf(marks, lab.id)?.challenge && (
        <button type="button" className="button" onClick={tryChallenge}>
          {t.tryChallenge}
        </button>
      )}
    </div>
  );
}
