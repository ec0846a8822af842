import { useEffect, useState } from 'react';
import type { LabView } from '../../../engine/view';
import { countdown, timeLeft } from '../../../lab/grading/display';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { labMessages } from './messages';

const TICK_MS = 500;

export function TimeLeft({ lab }: { lab: LabView }) {
  const t = useMessages(labMessages);
  const { deadline, endsAt, isOver, isGrading, gradeAfterRestart } = lab;
  if (deadline === undefined || (gradeAfterRestart && (isOver || isGrading))) return null;
  return isOver ? (
    <p className="time-left time-over" role="alert" title={t.gradedThen}>
      {t.over}
    </p>
  ) : (
    <p className="time-left" role="timer">
      {t.left} <Countdown deadline={deadline} endsAt={endsAt} />
    </p>
  );
}

function Countdown({ deadline, endsAt }: { deadline: number; endsAt: number | undefined }) {
  const [date, setDate] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setDate(Date.now()), TICK_MS);
    return () => clearInterval(timer);
  }, []);
  const realTimeLeft = endsAt === undefined ? undefined : endsAt - date;
  return <b>{useSession(({ view }) => countdown(timeLeft(deadline, view.clock.now, realTimeLeft)))}</b>;
}
