import type { LabView } from '../../../engine/views/view';
import { scoreOf } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { HAND_IN, openExtra } from '../dock/extras';
import { isImported } from './import-state';
import { labMessages } from './messages';

/** Shown once all required goals are met. Points to the exam, then to the next lab. */
export function Finish({ lab }: { lab: LabView }) {
  const t = useMessages().lab;
  const panelText = useMessages(labMessages);
  const translate = useTranslate();
  const labs = useSession((session) => session.view.labs);
  const marks = useSession((session) => session.view.marks);
  const isExamRunning = useSession((session) => session.exam?.state === 'running');
  if (!scoreOf(lab.goals, lab.verdicts).passed) return null;
  const isExamOpen = !scoreOf(lab.goals, lab.verdicts, lab.trials, lab.exam).passed;
  const index = labs.findIndex(({ id }) => id === lab.id);
  // An imported lab is not part of the course, so it has no next lab.
  const isStandalone = isImported(lab.id);
  const next = isStandalone
    ? undefined
    : [...labs.slice(index + 1), ...labs.slice(0, index)].find(({ id }) => !marks[id]?.done);
  const message = !marks[lab.id]?.examPassed ? t.done : next || isStandalone ? t.passed : t.allDone;
  return (
    <div className="finish" role="status">
      <p>{lab.without?.exam ? panelText.finished : isExamOpen ? panelText.examOpen : message}</p>
      {isExamOpen && (
        <button type="button" className="button primary" disabled={isExamRunning} onClick={act.exam}>
          {panelText.startExam}
        </button>
      )}
      {isStandalone && (
        <button type="button" className="button" onClick={() => openExtra('hand-in')}>
          {translate(HAND_IN)}
        </button>
      )}
      {next && (
        <button type="button" className="button" onClick={() => act.openLab(next.id)}>
          {t.nextLab(translate(next.title))}
        </button>
      )}
    </div>
  );
}
