import { useMessages } from '../../../messages';
import { usePolicy } from '../../../shared/state/policy';
import { sittingMessages } from './messages';
import { useSitting } from './state';
import { useTimeText } from './use-time-text';

/** Above the text of a sitting: its terms, or that its result is released. */
export default function SittingIntro() {
  const t = useMessages(sittingMessages);
  if (usePolicy().isSealed) return <Terms />;

  return <p className="attempt-note">{t.inReview}</p>;
}

/** A paper is written before the instructor sets the times, so it may state others. */
function Terms() {
  const t = useMessages(sittingMessages);
  const timeText = useTimeText();
  const deadline = useSitting(({ open }) => open?.sitting.deadline);
  return deadline !== undefined && <p className="attempt-note">{t.terms(timeText(deadline))}</p>;
}
