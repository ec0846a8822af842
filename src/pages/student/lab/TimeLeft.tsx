import { countdown } from '../../../lab/grading/display';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { labMessages } from './messages';

export function TimeLeft({ deadline, isOver }: { deadline: number; isOver: boolean }) {
  const t = useMessages(labMessages);
  const left = useSession(({ view }) => countdown(deadline - view.clock.now));
  if (isOver)
    return (
      <p className="time-left time-over" role="alert">
        {t.over}
      </p>
    );
  return (
    <p className="time-left" role="timer">
      {t.left} <b>{left}</b>
    </p>
  );
}
