import type { LabView } from '../../../engine/views/view';
import { entryOf } from '../../../kernel/records';
import { scoreOf } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { chooseMode } from '../../shared/state/lab-modes';
import { useSession } from '../../shared/state/session';
import { HAND_IN, openExtra } from '../dock/extras';
import { navigate } from '../pages';
import { isImported } from './import-state';
import { switchMode, useIsChallenge } from './Mode';
import { labMessages } from './messages';

/** Shown once all required goals are met. Offers the exam, then challenge mode and the next lab. */
export function Finish({ lab }: { lab: LabView }) {
  const t = useMessages(labMessages);
  const translate = useTranslate();
  const marks = useSession((session) => session.view.marks);
  const isExamRunning = useSession((session) => session.exam?.state === 'running');
  const isChallenge = useIsChallenge(lab);
  const { goals, verdicts, trials, exam, passMark } = lab;
  const isComplete = scoreOf(goals, verdicts, trials, exam, passMark).passed;
  // Where points decide, the goals alone don't make the exam the next step, and a finished test has its score card.
  if (lab.gradeAfterRestart || !(passMark === undefined ? scoreOf(goals, verdicts).passed : isComplete)) return null;
  const isExamOpen = !lab.without?.exam && !exam?.passed;
  // An imported lab is not part of the course, so it has no next lab.
  const isStandalone = isImported(lab.id);
  const openNext = async () => {
    const next = (await import('./next-lab')).nextLab(lab.id, marks);
    if (next === undefined) return navigate('#practice');
    if (isChallenge) chooseMode(next, 'challenge');
    act.openLab(next);
  };
  const tryChallenge = () => {
    switchMode(lab, 'challenge');
    act.reset();
  };
  // A drill's goals can be met before any repair.
  const pending = goals.some(({ latent }) => latent) ? t.examDecides : t.examRequired;
  const completed = !lab.hasChallenge ? t.complete : t.completedIn[isChallenge ? 'challenge' : 'guided'];
  return (
    <div className="finish" role="status">
      <p>{!isComplete ? pending : isExamOpen ? t.examOffered : completed}</p>
      {isExamOpen && (
        <button type="button" className="button primary" disabled={isExamRunning} onClick={act.exam}>
          {isExamRunning ? t.examBusy : t.startExam}
        </button>
      )}
      {isStandalone && (
        <button type="button" className="button" onClick={() => openExtra('hand-in')}>
          {translate(HAND_IN)}
        </button>
      )}
      {isComplete && !isStandalone && (
        <button type="button" className="button" onClick={() => void openNext().catch(showError)}>
          {t.nextLab}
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
