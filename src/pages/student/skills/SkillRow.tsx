import { useMessages, useTranslate } from '../../messages';
import { LabTitle } from '../lab/LabTitle';
import { type Evidence, hasDrills, hasTasks, heightOf, LEVELS, levelName, type Standing } from './levels';
import { skillMessages } from './messages';

/** A skill with its level. It opens to what the learner has done for it, and what is left. */
export function SkillRow({ standing, startsOpen }: { standing: Standing; startsOpen: boolean }) {
  const { skill, level, evidence, lacks } = standing;
  const t = useMessages(skillMessages);
  const translate = useTranslate();
  const [first] = skill.chapters;
  const name = levelName(standing);
  const reachable = LEVELS.filter((each) => each !== 'diagnosed' || hasDrills(skill));

  return (
    <details className="skill" data-skill={skill.id} data-level={level} open={startsOpen}>
      <summary>
        <span className="skill-title">{translate(skill.title)}</span>
        <span className="skill-meter">
          {reachable.map((each) => (
            <span key={each} data-reached={heightOf(each) <= heightOf(level)} />
          ))}
        </span>
        {name && <span className="skill-level">{t.levels[name]}</span>}
      </summary>
      <ul>
        {!level && first && (
          <li>
            {t.begins} <a href={`#course=${first.id}`}>{translate(first.title)}</a>
          </li>
        )}
        {evidence.map((each) => (
          <li key={`${keyOf(each)} ${each.level}`}>
            <EvidenceText evidence={each} />
          </li>
        ))}
        {level && lacks.building && <li>{hasTasks(skill) ? t.lacks.task : t.lacks.challenge}</li>}
        {level && level !== 'diagnosed' && hasDrills(skill) && (
          <li>{lacks.repair ? t.lacks.repair : t.lacks.harder}</li>
        )}
      </ul>
    </details>
  );
}

function keyOf(evidence: Evidence): string {
  if (evidence.kind === 'lab') return `lab ${evidence.lab}`;
  return evidence.kind === 'questions' ? `chapter ${evidence.chapter.id}` : evidence.kind;
}

function EvidenceText({ evidence }: { evidence: Evidence }) {
  const t = useMessages(skillMessages);
  const translate = useTranslate();
  switch (evidence.kind) {
    case 'questions':
      return (
        <>
          <a href={`#course=${evidence.chapter.id}`}>{translate(evidence.chapter.title)}</a>:{' '}
          {evidence.of > 0 ? t.right(evidence.right, evidence.of) : t.predicted}
        </>
      );
    case 'predictions':
      return `${t.predictions}: ${t.right(evidence.right, evidence.of)}`;
    case 'lab':
      return (
        <>
          <LabTitle id={evidence.lab} />:{' '}
          {evidence.mark.done ? t.completed : t.goals(evidence.mark.met, evidence.mark.of)}
        </>
      );
    case 'tasks':
      if (evidence.level === 'seen') return t.tasks.failed(evidence.count);
      return (evidence.level === 'guided' ? t.tasks.hinted : t.tasks.unaided)(evidence.count);
    case 'drills':
      if (evidence.level === 'seen') return t.drills.givenUp(evidence.count);
      return (evidence.level === 'guided' ? t.drills.hinted : t.drills.unaided)(evidence.count);
  }
}
