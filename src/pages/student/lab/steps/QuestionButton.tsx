import { useEffect, useState } from 'react';
import { useMessages } from '../../../messages';
import { BUTTONS } from '../buttons';
import { reveal } from '../scrolling';
import { stepMessages } from './messages';

const FIELDS = '.step[aria-current] [data-waiting="true"] :is(input, select, textarea)';

const firstField = () => document.querySelector<HTMLElement>(FIELDS);

/** Leads to the question that the open step waits for, while that is scrolled out of sight. */
export function QuestionButton() {
  const t = useMessages(stepMessages);
  const [isOutOfSight, setOutOfSight] = useState(false);

  useEffect(() => {
    const field = firstField();
    if (!field) return;

    const observer = new IntersectionObserver((entries) => setOutOfSight(!entries.at(-1)?.isIntersecting));
    observer.observe(field);
    return () => observer.disconnect();
  }, []);

  const show = () => {
    const field = firstField();
    reveal(field?.closest('form, .goal') ?? null);
    field?.focus();
  };

  if (!isOutOfSight) return null;

  return (
    <button type="button" className={BUTTONS.plain} onClick={show}>
      {t.toQuestion}
    </button>
  );
}
