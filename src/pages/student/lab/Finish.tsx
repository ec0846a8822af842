import type { LabView } from '../../../engine/views/view';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { HAND_IN, openExtra } from '../dock/extras';
import { isImported } from './arrival';
import { labMessages } from './messages';

/** What comes when everything that is required is met: the exam, then the next lab. */
export function Finish({ lab }: { lab: LabView }) {
  const words = useMessages().lab;
  const own = useMessages(labMessages);
  const translate = useTranslate();
  const labs = useSession((session) => session.view.labs);
  const marks = useSession((session) => session.view.marks);
  const met = new Set(lab.verdicts.filter(({ verdict }) => verdict === 'met').map(({ goal }) => goal));
  if (!lab.goals.every(({ id, level }) => level !== 'required' || met.has(id))) return null;
  const here = labs.findIndex(({ id }) => id === lab.id);
  // A lab that was handed out is no step of the course.
  const isAlone = isImported(lab.id);
  const next = isAlone
    ? undefined
    : [...labs.slice(here + 1), ...labs.slice(0, here)].find(({ id }) => !marks[id]?.done);
  const examined = !marks[lab.id]?.examPassed ? words.done : next || isAlone ? words.passed : words.allDone;
  return (
    <div className="finish" role="status">
      <p>{lab.without?.exam ? own.finished : examined}</p>
      {isAlone && (
        <button type="button" className="button" onClick={() => openExtra('hand-in')}>
          {translate(HAND_IN)}
        </button>
      )}
      {next && (
        <button type="button" className="button" onClick={() => act.openLab(next.id)}>
          {words.nextLab(translate(next.title))}
        </button>
      )}
    </div>
  );
}
