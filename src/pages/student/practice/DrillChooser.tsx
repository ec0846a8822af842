import { useState } from 'react';
import { SKILLS } from '../../../course/skills';
import { DIFFICULTIES } from '../../../drills/topics';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useClassroom } from '../classroom/classroom';
import { useAttempts } from '../drills/attempts';
import { ClassLink } from '../drills/ClassLink';
import { drillMessages } from '../drills/messages';
import { type Choice, newSetCode, openNewDrill } from '../drills/open-drill';
import { suggestionOf } from '../drills/suggestion';
import { showWorkspace } from '../pages';
import { practiceMessages } from './messages';

const DRILLED_SKILLS = SKILLS.filter(({ topic }) => topic !== undefined);

export function DrillChooser() {
  const t = useMessages(practiceMessages).drill;
  const { level } = useMessages(drillMessages);
  const translate = useTranslate();
  const isInClass = useClassroom();
  const attempts = useAttempts((state) => state.attempts);
  const isUnfinished = useSession(({ view }) =>
    attempts.some(({ lab, outcome }) => lab === view.lab?.id && outcome === 'open'),
  );
  const [choice, setChoice] = useState<Choice>(() =>
    attempts.some(({ outcome }) => outcome !== 'open') ? suggestionOf(attempts) : { difficulty: 'beginner' },
  );

  const chooseTopic = (name: string) =>
    setChoice({ ...choice, topic: DRILLED_SKILLS.find(({ topic }) => topic === name)?.topic });

  return (
    <>
      <fieldset className="drill-options">
        <legend>{t.difficulty}</legend>
        {DIFFICULTIES.map((difficulty) => (
          <label key={difficulty}>
            <input
              type="radio"
              name="difficulty"
              checked={choice.difficulty === difficulty}
              onChange={() => setChoice({ ...choice, difficulty })}
            />
            {level[difficulty]}
          </label>
        ))}
      </fieldset>
      <p aria-live="polite">{choice.difficulty && t.levels[choice.difficulty]}</p>
      <label className="practice-skill">
        {t.skill}
        <select value={choice.topic ?? ''} onChange={({ target }) => chooseTopic(target.value)}>
          <option value="">{t.anySkill}</option>
          {DRILLED_SKILLS.map(({ id, topic, title }) => (
            <option key={id} value={topic}>
              {translate(title)}
            </option>
          ))}
        </select>
      </label>
      <div className="drill-actions practice-start">
        <button type="button" className="button primary large" onClick={() => void openNewDrill(choice)}>
          {t.start}
        </button>
        {isUnfinished && (
          <button type="button" className="button large" onClick={showWorkspace}>
            {t.resume}
          </button>
        )}
      </div>
      {isInClass && (
        <ClassLink key={`${choice.topic} ${choice.difficulty}`} text={t.forClass} newCode={() => newSetCode(choice)} />
      )}
    </>
  );
}
