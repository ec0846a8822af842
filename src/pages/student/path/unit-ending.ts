/** What a unit ends with: tasks, the learner's shop, and a drill. Only a task or drill that was solved without help counts. */
import type { PARTS } from '../../../course/contents';
import { PRACTICE, type Practice } from '../../../course/practice';
import type { LabSummary } from '../../../engine/ports';
import { isBefore, UNVERSIONED_RELEASE } from '../../../kernel/release';
import { inBoth } from '../../../text/translated';
import { catalogueMessages } from '../catalogue/messages';
import type { LearnerRecord } from '../skills/record';
import { drillItem, type Item, isUnaided, type PracticeItem, practiceItem } from './items';
import { shopItems } from './shop-items';

type Part = (typeof PARTS)[number];

const LAST_DRILL = inBoth((language) => catalogueMessages[language].lastDrill);

/** Before it, a unit ended with its drill alone. */
const FIRST_RELEASE_WITH_TASKS = '1.3.0';

const practiceNamed = (form: Practice['form'], ids: readonly string[]) =>
  ids.flatMap((id) => PRACTICE.filter((each) => each.form === form && each.id === id));

const ending = (item: PracticeItem, { title, chapters }: Part): PracticeItem => ({
  ...item,
  unit: title,
  lessons: [...item.lessons, ...chapters],
  isRequired: true,
});

function lastDrillOf(part: Part, record: LearnerRecord): PracticeItem {
  const drill = drillItem(practiceNamed('drill', part.ticket), record, part.formerTicket);
  return { ...ending(drill, part), title: LAST_DRILL };
}

/** What a later release adds to such a unit must not reopen it. */
export const wasEndedEarlier = (part: Part, record: LearnerRecord): boolean =>
  lastDrillOf(part, record).attempts.some((attempt) => {
    const release = ('release' in attempt && attempt.release) || UNVERSIONED_RELEASE;
    return isUnaided(attempt) && isBefore(release, FIRST_RELEASE_WITH_TASKS);
  });

export function endingOf(part: Part, record: LearnerRecord, labs: readonly LabSummary[]): Item[] {
  if (part.ticket.length === 0) return [];

  const tasks = practiceNamed('task', wasEndedEarlier(part, record) ? [] : part.tasks).map((practice) => {
    const task = practiceItem(practice, record, part.chapters.includes(practice.lesson) ? 'ownUnit' : 'laterUnit');
    const title = inBoth((language) => catalogueMessages[language].lastTask(task.title[language]));
    return { ...ending(task, part), title };
  });

  const shop = shopItems(labs, record, part.chapters).filter(({ disaster }) => part.disasters.includes(disaster));

  return [...tasks, ...shop, lastDrillOf(part, record)];
}
