import type { Activity, Syllabus } from '../../../course/syllabus/model';
import { useMessages, useTranslate } from '../../messages';
import { activityMessages } from '../../shared/activity-messages';
import { catalogueMessages } from '../catalogue/messages';
import { useNextStep } from '../skills/use-next-step';
import { useRecord } from '../skills/use-record';
import { statusOf } from './activity-status';
import { syllabusMessages } from './messages';

/** A course's activities by day, with the learner's progress. */
export function Schedule({ syllabus, open }: { syllabus: Syllabus; open: (activity: Activity) => void }) {
  const t = useMessages(syllabusMessages);
  const names = useMessages(activityMessages);
  const catalogue = useMessages(catalogueMessages);
  const translate = useTranslate();
  const record = useRecord();
  const next = useNextStep(record)?.activity;
  const row = (activity: Activity, index: number) => {
    const { kind, id, title, duration } = activity;
    const { done, met, of } = statusOf(activity, record);
    return (
      <li key={index}>
        <button
          type="button"
          data-activity={`${kind} ${id}`}
          aria-current={activity === next && 'step'}
          onClick={() => open(activity)}
        >
          <small>{kind === 'lab' && activity.mode === 'challenge' ? t.challenge : names.kinds[kind]}</small>
          <span>{translate(title)}</span>
          {done && <small className="site-badge is-good">{catalogue.done}</small>}
          {!done && met > 0 && (
            <small className="site-badge">
              {(kind === 'chapter' ? catalogue.questions : catalogue.goals)(met, of)}
            </small>
          )}
          {activity === next && <small className="site-badge is-accent">{t.next}</small>}
          <small>{catalogue.duration(duration ?? 0)}</small>
        </button>
      </li>
    );
  };
  return (
    <div>
      {syllabus.days.map(({ title, activities }, index) => {
        const day = names.day(index + 1);
        const done = activities.filter((activity) => statusOf(activity, record).done);
        return (
          <section key={day} className="syllabus-day">
            <header>
              <h2>{title ? `${day}: ${translate(title)}` : day}</h2>
              {activities.length > 0 && (
                <span className="home-note">{t.completed(done.length, activities.length)}</span>
              )}
            </header>
            <ol>{activities.map(row)}</ol>
          </section>
        );
      })}
    </div>
  );
}
