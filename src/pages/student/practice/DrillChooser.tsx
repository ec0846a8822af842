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
  return (
    <>
      <fieldset className="drill-options">
        <legend>{t.skill}</legend>
        {[undefined, ...DRILLED_SKILLS].map((skill) => (
          <label key={skill?.id ?? ''}>
            <input
              type="radio"
              name="topic"
              checked={choice.topic === skill?.topic}
              onChange={() => setChoice({ ...choice, topic: skill?.topic })}
            />
            {skill ? translate(skill.title) : t.anySkill}
          </label>
        ))}
      </fieldset>
      <fieldset className="drill-options is-wide">
        <legend>{t.difficulty}</legend>
        {DIFFICULTIES.map((difficulty) => (
          <label key={difficulty}>
            <input
              type="radio"
              name="difficulty"
              checked={choice.difficulty === difficulty}
              onChange={() => setChoice({ ...choice, difficulty })}
            />
            <span>
              {level[difficulty]} <small>{t.levels[difficulty]}</small>
            </span>
          </label>
        ))}
      </fieldset>
      <div className="drill-actions practice-start">
        <button type="button" className="button primary" onClick={() => void openNewDrill(choice)}>
          {t.start}
        </button>
        {isUnfinished && (
          <button type="button" className="button" onClick={showWorkspace}>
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
