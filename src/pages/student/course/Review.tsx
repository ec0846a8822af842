import { useState } from 'react';
import { entryOf } from '../../../kernel/records';
import { useMessages, useTranslate } from '../../messages';
import { courseMessages } from './messages';
import { useProgress } from './progress';
import { QuestionCard } from './QuestionCard';
import { goTo } from './route';
import { reviewQueue } from './statistics';
import { whenText } from './when-text';

type Due = ReturnType<typeof reviewQueue>[number];

/** Presents the due questions one at a time. */
export function Review() {
  const t = useMessages(courseMessages);
  const progress = useProgress();
  const [first] = reviewQueue(progress);
  // An answered question is no longer due, but must stay on screen until the student moves on.
  const [shown, setShown] = useState<Due | null>(null);
  if (!shown && first && first.due <= Date.now()) setShown(first);
  if (!shown) return <p>{first ? t.noneDue(whenText(first.due)) : t.noCards}</p>;
  const next = () => {
    setShown(null);
    goTo('review');
  };
  return (
    <>
      <DueQuestion key={`${shown.id} ${shown.due}`} {...shown} />
      {entryOf(progress.cards, shown.id)?.due !== shown.due && (
        <button type="button" className="button primary" onClick={next}>
          {t.nextQuestion}
        </button>
      )}
    </>
  );
}

function DueQuestion({ entry, id }: Due) {
  const translate = useTranslate();
  return (
    <>
      <button type="button" className="quiet-button" onClick={() => goTo(entry)}>
        {translate(entry.title)}
      </button>
      <QuestionCard entry={entry} id={id} />
    </>
  );
}
