import { useMessages } from '../../../messages';
import { useLive } from '../live/membership';
import { examOf } from './exams';
import { sittingMessages } from './messages';

/** In the course's list of activities: an exam that is running, or can't be begun. */
export function ExamBadge({ lab }: { lab: string }) {
  const t = useMessages(sittingMessages);
  const exam = useLive(({ member }) => examOf(member, lab));

  if (exam?.sittings.some(({ end }) => !end)) return <small className="site-badge is-accent">{t.inProgress}</small>;
  return exam?.refusal && <small className="site-badge">{t.badges[exam.refusal]}</small>;
}
