import { useEffect, useState } from 'react';
import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/views/view';
import { useMessages, useTranslate } from '../../messages';
import { report } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { labMessages } from './messages';

/** Where a goal's question is answered. */
export function Answer({ goal, lab, isMet }: { goal: Goal; lab: LabView; isMet: boolean }) {
  const words = useMessages(labMessages);
  const question = useTranslate()(goal.text);
  const kept = lab.answers?.[goal.id];
  const given = typeof kept === 'string' ? kept : '';
  const [text, setText] = useState(given);
  // It may have been given in a terminal, or undone.
  useEffect(() => setText(given), [given]);
  const isClosed = isMet || lab.isOver === true;
  const choices = [...new Set(goal.question?.choices)];
  return (
    <form
      className="answer"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isClosed) engine().ask('lab.answer', { goal: goal.id, text }).catch(report);
      }}
    >
      {choices.length === 0 ? (
        <input
          type="text"
          aria-label={question}
          value={text}
          required
          readOnly={isClosed}
          maxLength={500}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          onChange={({ target }) => setText(target.value)}
        />
      ) : (
        <div role="radiogroup" aria-label={question}>
          {choices.map((choice) => (
            <label key={choice}>
              <input
                type="radio"
                name="choice"
                required
                checked={choice === text}
                disabled={isClosed && choice !== text}
                onChange={() => setText(choice)}
              />
              {choice}
            </label>
          ))}
        </div>
      )}
      <button type="submit" className="button" aria-disabled={isClosed}>
        {words.answer}
      </button>
      <p className="answer-wrong" aria-live="polite">
        {given !== '' && !isMet && words.wrong(given)}
      </p>
    </form>
  );
}
