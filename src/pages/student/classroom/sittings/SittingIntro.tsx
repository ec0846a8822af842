import type { LabView } from '../../../../engine/view';
import { useMessages } from '../../../messages';
import { sittingMessages } from './messages';
import { useSitting } from './state';
import { useTimeText } from './use-time-text';

/** Above the text of a sitting: its terms, or that its result is released. */
export default function SittingIntro({ lab }: { lab: LabView }) {
  const t = useMessages(sittingMessages);
  if (lab.sitting === 'sealed') return <Terms />;

  return <p className="attempt-note">{t.inReview}</p>;
}

/** A paper is written before the instructor sets the times, so it may state others. */
function Terms() {
  const t = useMessages(sittingMessages);
  const timeText = useTimeText();
  const deadline = useSitting(({ open }) => open?.sitting.deadline);
  return deadline !== undefined && <p className="attempt-note">{t.terms(timeText(deadline))}</p>;
}
