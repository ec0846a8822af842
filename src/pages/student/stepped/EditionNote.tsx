import { COURSE_EDITIONS } from '../../../course/editions';
import { editionOfCourse } from '../../../course/whole-course';
import type { Part } from '../../../lab/steps/outline';
import { useMessages } from '../../messages';
import { switchEdition } from './editions';
import { steppedMessages } from './messages';
import styles from './stepped.module.css';

/** Where the whole course begins, it names its edition, since a link may have led to the other one. */
export function EditionNote({ part }: { part: Part }) {
  const t = useMessages(steppedMessages).editions;
  const open = editionOfCourse(part.of);
  if (!open || part.position > 0) return null;

  return (
    <p className={styles.edition}>
      {t.follows[open]}{' '}
      {COURSE_EDITIONS.filter((edition) => edition !== open).map((edition) => (
        <button key={edition} type="button" className="quiet-button" onClick={() => switchEdition(edition)}>
          {t.switchTo[edition]}
        </button>
      ))}
    </p>
  );
}
