import { useEffect, useRef, useState } from 'react';
import { showError } from '../../../shared/state/actions';

const PAUSE_MS = 250;

/** Asks about a text whenever the typing pauses, one question at a time. The last answer stays until the next arrives or fails. */
export function useAnswer<Answer>(text: string, ask: (text: string) => Promise<Answer>) {
  const [last, setLast] = useState<{ text: string; answer?: Answer }>();
  const queue = useRef(Promise.resolve());

  useEffect(() => {
    let isWanted = true;
    const run = async () => {
      if (!isWanted) return;

      let answer: Answer | undefined;
      try {
        answer = await ask(text);
      } catch (error) {
        showError(error);
      }
      if (isWanted) setLast({ text, answer });
    };
    const timer = setTimeout(() => {
      queue.current = queue.current.then(run);
    }, PAUSE_MS);

    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [text, ask]);

  return { answer: last?.answer, isPending: last?.text !== text };
}
