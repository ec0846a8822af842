import { useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { courseMessages } from './messages';
import { goTo, useChapter } from './place';
import { useProgress } from './progress';
import { QuestionCard } from './QuestionCard';
import { queueOf } from './standing';
import { whenText } from './when-text';

type Due = ReturnType<typeof queueOf>[number];

/** The questions that are due, one after the other. */
export function Review() {
  const words = useMessages(courseMessages);
  const progress = useProgress();
  const [first] = queueOf(progress);
  // An answered question isn't due any more, and stays until its result has been read.
  const [shown, setShown] = useState<Due | null>(null);
  if (!shown && first && first.due <= Date.now()) setShown(first);
  if (!shown) return <p>{first ? words.noneDue(whenText(first.due)) : words.noCards}</p>;
  const next = () => {
    setShown(null);
    goTo('review');
  };
  return (
    <>
      <Asked key={`${shown.id} ${shown.due}`} {...shown} />
      {progress.cards[shown.id]?.due !== shown.due && (
        <button type="button" className="button primary" onClick={next}>
          {words.nextQuestion}
        </button>
      )}
    </>
  );
}

function Asked({ entry, id }: Due) {
  const translate = useTranslate();
  const explainer = useChapter(entry).explainers.find((each) => each.id === id);
  return (
    <>
      <button type="button" className="quiet-button" onClick={() => goTo(entry)}>
        {translate(entry.title)}
      </button>
      {explainer && <QuestionCard explainer={explainer} />}
    </>
  );
}
