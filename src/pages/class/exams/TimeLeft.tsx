import type { ExamsOverview } from '../../../classroom/sittings/overview';
import { endOf } from '../../../classroom/sittings/sitting';
import { useMessages } from '../../messages';
import { examMessages } from './messages';
import { timeLeftText } from './time-text';

/** Of a student's running sitting, if there is one. */
export function TimeLeft({ overview: { exams, now }, student }: { overview: ExamsOverview; student: string }) {
  const words = useMessages(examMessages);
  const running = exams
    .flatMap(({ sittings }) => sittings)
    .find((each) => each.student === student && !endOf(each, now));
  if (!running) return null;

  return (
    <small>
      <a href="#exams">{words.timeLeft(timeLeftText(running, now))}</a>
    </small>
  );
}
