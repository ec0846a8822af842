import { useState } from 'react';
import { SKILLS } from '../../../course/skills';
import { codeOfExam, EXAM_MINUTES, TASK_EDITION, type TaskSkill } from '../../../drills/tasks/code';
import { useMessages, useTranslate } from '../../messages';
import { useClassroom } from '../classroom/classroom';
import { ClassLink } from '../drills/ClassLink';
import { newSeed, openCode } from '../drills/open-drill';
import { navigate } from '../pages';
import { useKinds } from '../tasks/use-kinds';
import { practiceMessages } from './messages';

/** The longest exam is a built-in lab. The others are drawn. */
const FROM_SCRATCH = { minutes: 180, link: '#lab=mock-exam' };
const LENGTHS = [30, 60, 90, 120, FROM_SCRATCH.minutes];

export function ExamChooser() {
  const t = useMessages(practiceMessages);
  const translate = useTranslate();
  const isInClass = useClassroom();
  const { examSkills } = useKinds();
  const [skills, setSkills] = useState<readonly TaskSkill[]>([]);
  const [minutes, setMinutes] = useState(EXAM_MINUTES.usual);

  const isDrawn = minutes !== FROM_SCRATCH.minutes;
  const offered = SKILLS.flatMap(({ id, title }) =>
    examSkills.filter((skill) => skill === id).map((skill) => ({ skill, title })),
  );
  const toggle = (skill: TaskSkill) =>
    setSkills(skills.includes(skill) ? skills.filter((each) => each !== skill) : [...skills, skill]);
  const newCode = (isForClass: boolean) =>
    codeOfExam({ edition: TASK_EDITION, seed: newSeed(), minutes, skills }, isForClass);
  const start = () => (isDrawn ? void openCode(newCode(false)) : navigate(FROM_SCRATCH.link));

  return (
    <>
      <fieldset className="drill-options">
        <legend>{t.exam.length}</legend>
        {LENGTHS.map((length) => (
          <label key={length}>
            <input type="radio" name="length" checked={length === minutes} onChange={() => setMinutes(length)} />
            {t.minutes(length)}
          </label>
        ))}
      </fieldset>
      <p aria-live="polite">
        {isDrawn ? t.exam.drawn : t.exam.fixed} {t.exam.caveat}
      </p>
      {isDrawn && (
        <details className="practice-more">
          <summary>{t.exam.skills(skills.length)}</summary>
          <fieldset className="drill-options" aria-label={t.drill.skill}>
            <label>
              <input type="checkbox" checked={skills.length === 0} onChange={() => setSkills([])} />
              {t.exam.anySkill}
            </label>
            {offered.map(({ skill, title }) => (
              <label key={skill}>
                <input type="checkbox" checked={skills.includes(skill)} onChange={() => toggle(skill)} />
                {translate(title)}
              </label>
            ))}
          </fieldset>
        </details>
      )}
      <div className="drill-actions practice-start">
        <button type="button" className="button primary large" onClick={start}>
          {t.exam.start}
        </button>
      </div>
      {isInClass && isDrawn && (
        <ClassLink key={`${skills} ${minutes}`} text={t.exam.forClass} newCode={async () => newCode(true)} />
      )}
    </>
  );
}
