import { ENTRIES, PARTS } from '../../../course/contents';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { NextStep } from '../next/NextStep';
import { WithMarks } from '../site/WithMarks';
import { courseMessages } from './messages';
import { useProgress } from './progress';
import { goTo } from './route';
import { completion } from './statistics';

export function Contents() {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const progress = useProgress();
  const marks = useSession((session) => session.view.marks);
  return (
    <WithMarks>
      <NextStep />
      {PARTS.map(({ title, chapters }) => (
        <section key={title.en}>
          <h3>{translate(title)}</h3>
          {chapters.map((entry) => {
            const { done, of } = completion([entry], progress, marks);
            return (
              <button
                key={entry.id}
                type="button"
                className="course-row"
                title={t.done(done, of)}
                onClick={() => goTo(entry)}
              >
                <span>
                  {ENTRIES.indexOf(entry) + 1}. {translate(entry.title)}
                </span>
                <small className={done === of ? 'is-good' : 'course-note'}>
                  {done === of && '✓ '}
                  {done}/{of}
                  <span className="course-note"> · {t.minutes(entry.minutes)}</span>
                </small>
              </button>
            );
          })}
        </section>
      ))}
    </WithMarks>
  );
}
