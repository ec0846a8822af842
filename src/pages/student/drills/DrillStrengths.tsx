import { TOPICS } from '../../../drills/topics';
import { useMessages, useTranslate } from '../../messages';
import { useAttempts } from './attempts';
import { drillMessages } from './messages';
import { NextDrill } from './NextDrill';
import { resultsOf } from './suggestion';

/** The part of Strengths that shows the results of drills by topic, and suggests the next. */
export function DrillStrengths() {
  const t = useMessages(drillMessages);
  const translate = useTranslate();
  const results = resultsOf(useAttempts(({ attempts }) => attempts)).filter(({ attempts }) => attempts.length > 0);
  return (
    <section data-drills>
      <h3>{t.results}</h3>
      {results.length === 0 && <p className="course-note">{t.noResults}</p>}
      {results.map(({ topic, attempts, unaided }) => (
        <label key={topic} className="course-note">
          {translate(TOPICS[topic])} · {t.unaided(unaided, attempts.length)}
          <progress value={unaided} max={attempts.length} />
        </label>
      ))}
      <NextDrill />
    </section>
  );
}
