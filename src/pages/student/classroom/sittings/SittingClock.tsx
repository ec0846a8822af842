import { countdown } from '../../../../lab/grading/display';
import { useMessages } from '../../../messages';
import { labMessages } from '../../lab/messages';
import { useSitting } from './state';

/** The time that is left by the class server's clock. */
export default function SittingClock() {
  const t = useMessages(labMessages);
  const secondsLeft = useSitting(({ open }) => open?.secondsLeft);
  if (secondsLeft === undefined) return null;

  return (
    <p className="time-left" role="timer">
      {t.left} <b>{countdown(secondsLeft * 1000)}</b>
    </p>
  );
}
