import type { Member } from '../../../../classroom/live/protocol';
import type { SittingState, StudentExam } from '../../../../classroom/sittings/protocol';
import { useMessages } from '../../../messages';
import { sittingMessages } from './messages';
import { openReview, sit } from './sitting';
import styles from './sitting.module.css';
import { useSitting } from './state';
import { useTimeText } from './use-time-text';

interface Props {
  readonly member: Member;
  readonly sitting: SittingState;
  readonly exam: StudentExam;
}

/** How one sitting stands, and the way into it or its review. */
export function SittingCard({ member, sitting, exam }: Props) {
  const t = useMessages(sittingMessages);
  const timeText = useTimeText();
  const isOpening = useSitting((state) => state.isOpening);
  const open = useSitting((state) => (state.open?.sitting.id === sitting.id ? state.open : undefined));

  // The open sitting hears of its end before the list does, and in an outage only the page knows of it.
  const { end, deadline } = open?.sitting ?? sitting;
  const endedBy = end?.by ?? (open?.phase === 'finished' ? 'student' : open?.phase === 'over' ? 'deadline' : undefined);
  const hasReview = exam.areReviewsReleased;
  const isRetaking = exam.sittings.some((other) => other.number > sitting.number && !other.end);

  return (
    <section className={styles.sitting} aria-label={t.sitting(sitting.number)}>
      <h2>{t.sitting(sitting.number)}</h2>
      <p role="status">{endedBy ? t.ended[endedBy] : t.runsUntil(timeText(deadline))}</p>
      {!endedBy && open?.phase === 'superseded' && <p role="alert">{t.superseded}</p>}
      {endedBy && open?.problem && !open.isSent && (
        <p className="is-warn" role="alert">
          {t.unsent}
        </p>
      )}
      {sitting.hasLateInput && <p className="is-warn">{t.late}</p>}
      {!endedBy && (
        <button
          type="button"
          className="button primary"
          disabled={isOpening}
          onClick={() => void sit(member, sitting.lab, sitting.number)}
        >
          {t.continue}
        </button>
      )}
      {endedBy && !hasReview && <p>{isRetaking ? t.retaking : t.unreleased}</p>}
      {endedBy && hasReview && (
        <button type="button" className="button" disabled={isOpening} onClick={() => void openReview(member, sitting)}>
          {t.review}
        </button>
      )}
    </section>
  );
}
