import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import { courseMessages } from './messages';
import { useProgress } from './progress';
import { whenText } from './when-text';

/** Says when an answered question will be asked again. */
export function NextReview({ id }: { id: string }) {
  const t = useMessages(courseMessages);
  const due = useProgress(({ cards }) => entryOf(cards, id)?.due ?? 0);
  return due > Date.now() && <p className="course-note">{t.comesAgain(whenText(due))}</p>;
}
