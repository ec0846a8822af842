import { useEffect, useRef } from 'react';
import { useMessages } from '../../messages';
import { reviewQueue } from '../course/statistics';
import { clearAnswers } from '../learner-data/page-state';
import { usePage } from '../pages';
import { useOpening } from '../portfolio/opening';
import { skillMap } from './levels';
import { skillMessages } from './messages';
import { SkillRow } from './SkillRow';
import { useRecord } from './use-record';
import './skills.css';

/** The learner's level in every skill. */
export function SkillList() {
  const t = useMessages(skillMessages);
  const record = useRecord();
  const heading = useRef<HTMLHeadingElement>(null);
  const standings = skillMap(record);
  // One open row shows what the others hold.
  const firstBegun = standings.find(({ level }) => level !== undefined);

  useEffect(() => {
    // The list is below the units. An opened file's report comes first.
    if (usePage.getState().page === 'skills' && !useOpening.getState().opening)
      heading.current?.scrollIntoView({ block: 'center' });
  }, []);

  return (
    <section className="skills">
      <h2 ref={heading}>{t.title}</h2>
      {standings.map((standing) => (
        <SkillRow key={standing.skill.id} standing={standing} startsOpen={standing === firstBegun} />
      ))}
      <div className="skills-notes">
        <p>{t.note}</p>
        {reviewQueue(record.progress).length > 0 && <a href="#session">{t.questions}</a>}
        <details>
          <summary>{t.forget}…</summary>
          <p>{t.forgetNote}</p>
          <button type="button" className="button" onClick={clearAnswers}>
            {t.forget}
          </button>
        </details>
      </div>
    </section>
  );
}
