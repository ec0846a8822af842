/** What a unit ends with: tasks, the learner's shop, and a drill. Only a task or drill that was solved without help counts. */
import type { PARTS } from '../../../course/contents';
import { PRACTICE, type Practice } from '../../../course/practice';
import type { LabSummary } from '../../../engine/ports';
import { inBoth } from '../../../text/translated';
import { catalogueMessages } from '../catalogue/messages';
import type { Attempt } from '../drills/attempts';
import type { LearnerRecord } from '../skills/record';
import { drillItem, type Item, isUnaided, type PracticeItem, practiceItem } from './items';
import { shopItems } from './shop-items';

type Part = (typeof PARTS)[number];

const LAST_DRILL = inBoth((language) => catalogueMessages[language].lastDrill);

const practiceNamed = (form: Practice['form'], ids: readonly string[]) =>
  ids.flatMap((id) => PRACTICE.filter((each) => each.form === form && each.id === id));

const ending = (item: PracticeItem, { title, chapters }: Part): PracticeItem => ({
  ...item,
  unit: title,
  lessons: [...item.lessons, ...chapters],
  isRequired: true,
});

const ends = ({ endsUnitsOf = [] }: Attempt, { ticket }: Part) => endsUnitsOf.some((cause) => ticket.includes(cause));

function lastDrillOf(part: Part, record: LearnerRecord): PracticeItem {
  const drill = drillItem(practiceNamed('drill', part.ticket), record, (attempt) => ends(attempt, part));
  return { ...ending(drill, part), title: LAST_DRILL };
}

/** Such a unit asks for neither its tasks nor its new chapters. */
export const isEndedByDrill = (part: Part, { attempts }: LearnerRecord): boolean =>
  attempts.some((attempt) => isUnaided(attempt) && ends(attempt, part));

export function endingOf(part: Part, record: LearnerRecord, labs: readonly LabSummary[]): Item[] {
  if (part.ticket.length === 0) return [];

  const tasks = practiceNamed('task', isEndedByDrill(part, record) ? [] : part.tasks).map((practice) => {
    const task = practiceItem(practice, record, part.chapters.includes(practice.lesson) ? 'ownUnit' : 'laterUnit');
    const title = inBoth((language) => catalogueMessages[language].lastTask(task.title[language]));
    return { ...ending(task, part), title };
  });

  const shop = shopItems(labs, record, part.chapters).filter(({ disaster }) => part.disasters.includes(disaster));

  return [...tasks, ...shop, lastDrillOf(part, record)];
}
