import { useEffect, useRef } from 'react';
import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { awaitsGrading } from '../../../lab/grading/display';
import { triesLeft } from '../../../simulation/answers';
import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { isChecking } from './goal-state';
import { labMessages } from './messages';
import { useAnswerDraft } from './steps/guesses';

/** The answer form of a goal that asks a question. */
export function Answer({ goal, lab, isMet }: { goal: Goal; lab: LabView; isMet: boolean }) {
  const t = useMessages(labMessages);
  const question = useTranslate()(goal.text);
  const stored = entryOf(lab.answers, goal.id);
  const given = typeof stored === 'string' ? stored : '';
  const [draft, setText] = useAnswerDraft(lab.id, goal.id);

  // The stored answer can also change through a terminal command or undo. Until the lab is graded, it may not be known.
  const known = useRef<string>(undefined);
  useEffect(() => {
    if (isChecking(lab)) return;
    if (draft !== undefined && (known.current ?? given) !== given) setText(null);
    known.current = given;
  });

  const left = triesLeft(goal, lab);
  const isClosed = isMet || lab.isOver === true || left <= 0;
  const text = isClosed ? given : (draft ?? given);
  const choices = [...new Set(goal.question?.choices)];
  return (
    <form
      className="answer"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isClosed) engine().ask('lab.answer', { goal: goal.id, text }).catch(showError);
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
      {text !== '' && (
        <button type="submit" className="button" aria-disabled={isClosed}>
          {t.answer}
        </button>
      )}
      <p className="answer-wrong" aria-live="polite">
        {given !== '' && !isMet && (awaitsGrading(lab) ? t.recorded : t.wrong(given))}{' '}
        {!isMet && Number.isFinite(left) && t.triesLeft(left)}
      </p>
    </form>
  );
}
