import { entryOf } from '../../../kernel/records';
import { useMessages, useTranslate } from '../../messages';
import { usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { clearAttempts } from '../drills/attempts';
import { DrillStrengths } from '../drills/DrillStrengths';
import { courseMessages } from './messages';
import { clearProgress, useProgress } from './progress';
import { goTo } from './route';
import { strengthsOf } from './statistics';

const TONES = { unknown: 'course-note', strong: 'is-good', fair: 'is-warn', weak: 'is-bad' };

function forget(): void {
  clearProgress();
  clearAttempts();
}

/** The student's results by topic, with the chapters to reread. */
export function Strengths() {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const marks = useSession((session) => session.view.marks);
  const faultPredictions = usePredictions((predictions) => predictions.marks);
  const strengths = strengthsOf(useProgress(), faultPredictions);
  return (
    <>
      <p className="course-note">{t.basis}</p>
      {strengths.map(({ topic, title, right, of, level, labs, missed }) => (
        <section key={topic} data-topic={topic}>
          <h3>
            {translate(title)} <small className={TONES[level]}>{t.level[level]}</small>
          </h3>
          <label className="course-note">
            {t.answers(right, of)}
            {labs.length > 0 && ` · ${t.labs} ${labs.filter((id) => entryOf(marks, id)?.done).length}/${labs.length}`}
            <progress value={right} max={of || 1} />
          </label>
          {missed.length > 0 && <span className="course-note">{t.reread}</span>}
          {missed.map((entry) => (
            <button key={entry.id} type="button" className="quiet-button" onClick={() => goTo(entry)}>
              {translate(entry.title)}
            </button>
          ))}
        </section>
      ))}
      <DrillStrengths />
      <details>
        <summary>{t.forget}…</summary>
        <p>{t.forgetNote}</p>
        <button type="button" className="button" onClick={forget}>
          {t.forget}
        </button>
      </details>
    </>
  );
}
