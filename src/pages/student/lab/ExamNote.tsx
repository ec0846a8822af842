import type { LabView } from '../../../engine/view';
import { WITHHELD } from '../../../lab/grading/display';
import { useMessages, useTranslate } from '../../messages';
import { scoreMessages } from './score-messages';

/** Above the text of an exam that doesn't count, or can't be graded here. */
export default function ExamNote({ lab: { withheld } }: { lab: LabView }) {
  const t = useMessages(scoreMessages);
  const translate = useTranslate();
  return (
    <p className="attempt-note" role="status">
      {t.practice} {withheld && translate(WITHHELD[withheld])}
    </p>
  );
}
