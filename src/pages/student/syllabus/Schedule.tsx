import type { Activity, Syllabus } from '../../../course/syllabus/model';
import { entryOf } from '../../../kernel/records';
import { shareOf } from '../../../lab/grading/grade';
import { useMessages, useTranslate } from '../../messages';
import { kindOfActivity } from '../../shared/activity-kind';
import { activityMessages } from '../../shared/activity-messages';
import { catalogueMessages } from '../catalogue/messages';
import { gradeMessages } from '../classroom/grade-messages';
import { bestSoFar } from '../classroom/grades';
import { useLive } from '../classroom/live/membership';
import { ExamBadge } from '../classroom/sittings/ExamBadge';
import { examIn } from '../classroom/sittings/exams';
import { useStep } from '../next/use-step';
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
  const grading = useMessages(gradeMessages);
  const gradeText = (id: string) => {
    const grade = entryOf(record.grades, id);
    if (grade?.change) return `${grading.grade(grade)} · ${grading.change(grade.change)}`;
    if (grade) return grade.regrade ? `${grading.grade(grade)} · ${grading.regraded}` : grading.grade(grade);

    const best = bestSoFar(record.marks, id);
    // An exam that is still running has no points yet.
    return best && shareOf(best) > 0 && grading.bestShare(Math.round(100 * shareOf(best)));
  };

  const member = useLive((live) => live.member);
  const kindName = (activity: Activity) => {
    if (examIn(member, activity)) return names.kinds.exam;

    return activity.kind === 'lab' && activity.mode === 'challenge'
      ? t.challenge
      : names.kinds[kindOfActivity(activity)];
  };

  const target = useStep(record)?.target;
  const next = target?.kind === 'activity' ? target.activity : undefined;
  const row = (activity: Activity, index: number) => {
    const { kind, id, title, duration, exercises } = activity;
    const minutes = examIn(member, activity)?.minutes ?? duration;
    const { done, met, of } = statusOf(activity, record);
    const grade = kind !== 'chapter' && gradeText(id);
    return (
      <li key={index}>
        <button
          type="button"
          data-activity={`${kind} ${id}`}
          aria-current={activity === next && 'step'}
          onClick={() => open(activity)}
        >
          <small>{kindName(activity)}</small>
          <span>{translate(title)}</span>
          {kind !== 'chapter' && <ExamBadge lab={id} />}
          {done && <small className="site-badge is-good">{catalogue.done}</small>}
          {grade && <small className="site-badge is-long">{grade}</small>}
          {!done && exercises && <small className="site-badge">{t.exercisesPassed(met, of)}</small>}
          {!done && !grade && !exercises && met > 0 && (
            <small className="site-badge">
              {(kind === 'chapter' ? catalogue.questions : catalogue.goals)(met, of)}
            </small>
          )}
          {activity === next && <small className="site-badge is-accent">{t.next}</small>}
          {minutes !== undefined && <small>{catalogue.duration(minutes)}</small>}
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
                <span className="site-note">{t.completed(done.length, activities.length)}</span>
              )}
            </header>
            <ol>{activities.map(row)}</ol>
          </section>
        );
      })}
      <p className="site-note">{grading.rule}</p>
    </div>
  );
}
