import { COURSE_EDITIONS } from '../../../course/editions';
import { activitiesOf } from '../../../course/syllabus/model';
import { editionOfCourse } from '../../../course/whole-course';
import type { Part } from '../../../lab/steps/outline';
import { useMessages } from '../../messages';
import { useSyllabus } from '../syllabus/state';
import { switchEdition } from './editions';
import { steppedMessages } from './messages';
import styles from './stepped.module.css';

/** Where the whole course begins, it names its edition, since a link may have led to the other one. One that isn't assigned says so throughout. */
export function EditionNote({ part }: { part: Part }) {
  const t = useMessages(steppedMessages).editions;
  const open = editionOfCourse(part.of);
  const { syllabus } = useSyllabus();
  if (!open) return null;

  const assigned = syllabus ? activitiesOf(syllabus).flatMap(({ id }) => editionOfCourse(id) ?? []) : [];
  const isAstray = assigned.length > 0 && !assigned.includes(open);
  if (part.position > 0 && !isAstray) return null;

  const others = (assigned.length > 0 ? assigned : COURSE_EDITIONS).filter((edition) => edition !== open);
  return (
    <p className={isAstray ? `attempt-note ${styles.earlier}` : styles.edition}>
      {isAstray ? t.unassigned : t.follows[open]}{' '}
      {others.map((edition) => (
        <button key={edition} type="button" className="quiet-button" onClick={() => switchEdition(edition)}>
          {t.switchTo[edition]}
        </button>
      ))}
    </p>
  );
}
