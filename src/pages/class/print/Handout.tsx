import { loadChapter, loadOutputs } from '../../../course/chapters';
import type { Activity, Syllabus } from '../../../course/syllabus/model';
import { SET_FILE } from '../../../drills/lab-files';
import { toolSetOf, versionsText } from '../../../kernel/tool-set';
import { useMessages, useTranslate } from '../../messages';
import { kindOfActivity } from '../../shared/activity-kind';
import { activityMessages } from '../../shared/activity-messages';
import { catalogueMessages } from '../../student/catalogue/messages';
import { Checker } from '../checkers';
import { classMessages } from '../messages';
import { PaperChapter } from './PaperChapter';
import { showPrintout } from './Printout';
import { Sheet } from './Sheet';

const READ_SECONDS = 60;

/** A printed draw would be nobody's, and would give most of an exam's tasks away. */
const isDrawnPerStudent = (activity: Activity) =>
  activity.kind === 'drills' || (activity.kind === 'lab' && activity.files?.[SET_FILE] !== undefined);

/** Shows one day of a course for printing: its plan, then each chapter and lab. Rejects with RefusalError. */
export async function showHandout(course: Syllabus, day: number, withKey: boolean): Promise<void> {
  const checker = new Checker();
  const pageOf = async (activity: Activity, key: number) => {
    const { id, title } = activity;
    if (activity.kind === 'chapter') {
      const [chapter, outputs] = await Promise.all([loadChapter(id), loadOutputs(id)]);
      return <PaperChapter key={key} {...{ title, chapter, outputs, withKey }} />;
    }
    if (activity.kind !== 'lab' || activity.exercises || isDrawnPerStudent(activity)) return null;
    const [sheet] = await checker.ask(READ_SECONDS, 'sheets', activity.files ?? id, [''], activity.mode);
    return sheet && <Sheet key={key} sheet={sheet} withKey={withKey} />;
  };

  const pages = [<Plan key="plan" {...{ course, day, withKey }} />];
  try {
    for (const [at, activity] of course.days[day]?.activities.entries() ?? []) {
      const page = await pageOf(activity, at);
      if (page) pages.push(page);
    }
  } finally {
    checker.end();
  }
  showPrintout(pages);
}

function Plan({ course, day, withKey }: { course: Syllabus; day: number; withKey: boolean }) {
  const words = useMessages(classMessages);
  const names = useMessages(activityMessages);
  const { duration } = useMessages(catalogueMessages);
  const translate = useTranslate();
  const { title, activities = [] } = course.days[day] ?? {};
  return (
    <article className="paper paper-plan prose">
      <header>
        <b>
          {translate(course.title)}
          {withKey && ` · ${words.key}`}
        </b>
        <span>{words.columns.name}:</span>
        <span>{words.date}:</span>
      </header>
      <h1>
        {names.day(day + 1)}
        {title && `: ${translate(title)}`}
      </h1>
      <table>
        <tbody>
          {[...activities.entries()].map(([at, activity]) => (
            <tr key={at}>
              <td>{names.kinds[kindOfActivity(activity)]}</td>
              <td>
                {translate(activity.title)} {isDrawnPerStudent(activity) && <small>{words.ownDraw}</small>}
              </td>
              <td>{activity.duration !== undefined && duration(activity.duration)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>{`${words.columns.tools}: ${versionsText(toolSetOf(course))}`}</p>
    </article>
  );
}
