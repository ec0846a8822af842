import { lazy, Suspense } from 'react';
import type { LabView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { scoreOf } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { usePolicy } from '../../shared/state/policy';
import { useSession } from '../../shared/state/session';
import { useMayHandIn } from '../classroom/classroom';
import { isUnfinishedByRegrade, useGrade } from '../classroom/grades';
import { EXTRAS } from '../dock/extras';
import { openExtra } from '../dock/panels';
import { isImported } from '../lab/import-state';
import { switchMode, useIsChallenge } from '../lab/Mode';
import { usePart } from '../stepped/use-part';
import { resultMessages } from './messages';
import { openSuggestedDrill } from './open-suggested-drill';
import type { Outcome } from './outcome';

const Keepsakes = lazy(() => import('../finale/Keepsakes'));
const RegradedOutcome = lazy(async () => ({ default: (await import('../classroom/LabStanding')).RegradedOutcome }));

interface Props {
  readonly lab: LabView;
  readonly outcome: Outcome;
}

// A lab's result needs none of the code that opens tasks.
const openAnotherTask = async () => (await import('../tasks/open-task')).openNewTask({});

/** The end of a result: what else can be done with this work. */
export function Closing({ lab, outcome }: Props) {
  const t = useMessages(resultMessages);
  const translate = useTranslate();
  const { kind, delivery } = usePolicy();
  const mayHandIn = useMayHandIn();
  const hasWonChallenge = useSession(({ view }) => Boolean(entryOf(view.marks, lab.id)?.challenge));
  const { isReached, isComplete, hasEnded } = outcome;
  const isLab = !lab.gradeAfterRestart && (kind === 'lab' || kind === 'challenge');

  const tryChallenge = () => {
    switchMode(lab, 'challenge');
    act.reset();
  };

  return (
    <div className="result-closing">
      {mayHandIn && (isReached || lab.isOver) && (
        <button type="button" className="button" onClick={() => openExtra('hand-in')}>
          {translate(EXTRAS['hand-in'].title)}
        </button>
      )}
      <div className="result-links">
        <Suspense>{isLab && isComplete && <Keepsakes lab={lab} />}</Suspense>
        {isLab && isComplete && lab.hasChallenge && !isImported(lab.id) && !hasWonChallenge && (
          <button type="button" className="quiet-button" onClick={tryChallenge}>
            {t.tryChallenge}
          </button>
        )}
        {kind === 'drill' && hasEnded && (
          <button type="button" className="quiet-button" onClick={() => void openSuggestedDrill().catch(showError)}>
            {t.anotherDrill}
          </button>
        )}
        {kind === 'task' && isComplete && (
          <button type="button" className="quiet-button" onClick={() => void openAnotherTask().catch(showError)}>
            {t.anotherTask}
          </button>
        )}
        {lab.gradeAfterRestart && kind !== 'task' && delivery !== 'server' && (
          <button type="button" className="quiet-button" onClick={act.reset}>
            {t.again}
          </button>
        )}
      </div>
    </div>
  );
}

/** Once the goals are met: whether that completes the lab. */
export function Status({ lab, outcome: { isReached, isComplete, verdict } }: Props) {
  const t = useMessages(resultMessages);
  const grade = useGrade(lab.id);
  const isChallenge = useIsChallenge(lab);
  const part = usePart();
  if (!isReached || lab.gradeAfterRestart || (!isComplete && verdict !== undefined)) return null;

  const statusText = () => {
    // A drill's goals can be met before any repair.
    if (!isComplete && !grade?.passed)
      return lab.goals.some(({ latent }) => latent) ? t.examDecides : t.examRequired(scoreOf([], [], lab.trials).of);
    if (!lab.without?.exam && !lab.exam?.passed) return t.examOffered;
    if (lab.isDrill || part) return '';

    return isChallenge ? t.completeAsChallenge : t.complete;
  };

  return (
    <p className="finish" role="status">
      <Suspense>
        {isUnfinishedByRegrade(grade) ? <RegradedOutcome lab={lab.id} text={statusText()} /> : statusText()}
      </Suspense>
    </p>
  );
}
