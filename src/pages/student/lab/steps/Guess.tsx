import { useEffect, useRef } from 'react';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { useAnswerDraft } from './guesses';
import { stepMessages } from './messages';
import styles from './steps.module.css';

interface Props {
  /** Names the question among those of the open lab. */
  readonly id: string;
  readonly given: string | undefined;
  readonly onGiven: (answer: string) => void;
}

/** Takes an answer to a question of the text. Nobody grades it: the student compares it with what follows. */
export function Guess({ id, given, onGiven }: Props) {
  const t = useMessages(stepMessages);
  const lab = useSession(({ view }) => view.labId);
  const [text = '', setText] = useAnswerDraft(lab, id);
  const said = useRef<HTMLParagraphElement>(null);
  const wasGiven = useRef(given !== undefined);
  useEffect(() => {
    if (given !== undefined && !wasGiven.current) said.current?.focus();
    wasGiven.current = given !== undefined;
  }, [given]);
  if (given !== undefined)
    return (
      <p ref={said} tabIndex={-1} className={styles.said}>
        {t.youSaid(given)}
      </p>
    );
  return (
    <form
      className={styles.guess}
      onSubmit={(event) => {
        event.preventDefault();
        onGiven(text.trim());
        setText(null);
      }}
    >
      <input
        type="text"
        aria-label={t.yourAnswer}
        placeholder={t.answerFirst}
        required
        maxLength={300}
        autoComplete="off"
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      {text !== '' && (
        <button type="submit" className="button">
          {t.submit}
        </button>
      )}
    </form>
  );
}
