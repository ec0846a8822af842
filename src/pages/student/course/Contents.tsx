import { ENTRIES, ORDERS, partsOf } from '../../../course/contents';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { courseMessages } from './messages';
import { recordOrder, useProgress } from './progress';
import { goTo } from './route';
import { completion } from './statistics';

export function Contents() {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const progress = useProgress();
  const marks = useSession((session) => session.view.marks);
  const last = ENTRIES.find(({ id }) => id === progress.chapter);
  const parts = partsOf(progress.order);
  const entries = parts.flatMap(({ chapters }) => chapters);
  const next = last ?? entries[0];
  return (
    <>
      {next && (
        <button type="button" className="button primary" onClick={() => goTo(next)}>
          {last ? t.resume : t.begin}: {translate(next.title)}
        </button>
      )}
      <fieldset className="course-order">
        <legend>{t.order}</legend>
        {ORDERS.map((order) => (
          <label key={order}>
            <input
              type="radio"
              name="course-order"
              checked={order === progress.order}
              onChange={() => recordOrder(order)}
            />
            {t.orders[order]}
          </label>
        ))}
      </fieldset>
      {parts.map(({ title, chapters }) => (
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
                  {entries.indexOf(entry) + 1}. {translate(entry.title)}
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
    </>
  );
}
