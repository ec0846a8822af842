import { useMessages, useTranslate } from '../../messages';
import { usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { courseMessages } from './messages';
import { goTo } from './place';
import { forgetProgress, useProgress } from './progress';
import { strengthsOf } from './standing';

const TONES = { unknown: 'course-note', strong: 'is-good', fair: 'is-warn', weak: 'is-bad' };

/** What the learner knows by topic, and where to read again. */
export function Strengths() {
  const words = useMessages(courseMessages);
  const translate = useTranslate();
  const marks = useSession((session) => session.view.marks);
  const bench = usePredictions((predictions) => predictions.marks);
  const strengths = strengthsOf(useProgress(), bench);
  return (
    <>
      <p className="course-note">{words.basis}</p>
      {strengths.map(({ topic, title, right, of, level, labs, missed }) => (
        <section key={topic} data-topic={topic}>
          <h3>
            {translate(title)} <small className={TONES[level]}>{words.level[level]}</small>
          </h3>
          <label className="course-note">
            {words.answers(right, of)}
            {labs.length > 0 && ` · ${words.labs} ${labs.filter((id) => marks[id]?.done).length}/${labs.length}`}
            <progress value={right} max={of || 1} />
          </label>
          {missed.length > 0 && <span className="course-note">{words.reread}</span>}
          {missed.map((entry) => (
            <button key={entry.id} type="button" className="quiet-button" onClick={() => goTo(entry)}>
              {translate(entry.title)}
            </button>
          ))}
        </section>
      ))}
      <details>
        <summary>{words.forget}…</summary>
        <p>{words.forgetNote}</p>
        <button type="button" className="button" onClick={forgetProgress}>
          {words.forget}
        </button>
      </details>
    </>
  );
}
