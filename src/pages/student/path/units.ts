import { ENTRIES, labsOf, PARTS } from '../../../course/contents';
import { PRACTICE } from '../../../course/practice';
import type { Entry } from '../../../course/schema';
import type { LabSummary } from '../../../engine/ports';
import type { Translated } from '../../../text/translated';
import { FIRST_LAB } from '../first-lab';
import type { LearnerRecord } from '../skills/record';
import { challengeItem, chapterItem, type Item, keyOf, labItem, practiceItem } from './items';
import { endingOf, isEndedByDrill } from './unit-ending';

export interface Unit {
  readonly title: Translated;
  readonly items: readonly Item[];
}

/** The chapters that a unit has gained since the learner ended it, and their labs. */
const waivedKeys = (record: LearnerRecord) =>
  PARTS.filter((part) => isEndedByDrill(part, record))
    .flatMap(({ chapters, newChapters }) => chapters.filter(({ id }) => newChapters.includes(id)))
    .flatMap((entry) => [keyOf('chapter', entry.id), ...entry.labs.map((id) => keyOf('lab', id))]);

/** The built-in course in its order, with what a learner has done in it. */
export function unitsOf(record: LearnerRecord, labs: readonly LabSummary[]): Unit[] {
  const { progress } = record;
  const labsNamed = (ids: readonly string[]) => ids.flatMap((id) => labs.filter((lab) => lab.id === id));
  const labItems = (ids: readonly string[]) => labsNamed(ids).map((lab) => labItem(lab, record));

  function itemsOf(entry: Entry): Item[] {
    const chapter = chapterItem(entry, record);
    const ownLabs = labItems(labsOf(entry, progress.edition).filter((id) => id !== FIRST_LAB));

    const practice = PRACTICE.filter(({ lesson, isOnPath }) => isOnPath && lesson === entry);
    const items = [chapter, ...ownLabs, ...practice.map((each) => practiceItem(each, record))];

    // A learner builds a cluster before any reading, and again from memory once its chapter has taught the commands.
    if (entry === ENTRIES[0]) return [...labItems([FIRST_LAB]), ...items];

    const challenges = labsNamed(entry.labs.filter((id) => id === FIRST_LAB)).map((lab) => challengeItem(lab, record));
    return [...items, ...challenges];
  }

  const waived = waivedKeys(record);
  const waive = (item: Item): Item => (waived.includes(item.key) ? { ...item, isRequired: false } : item);

  return PARTS.map(
    (part): Unit => ({
      title: part.title,
      items: [...part.chapters.flatMap(itemsOf).map(waive), ...endingOf(part, record, labs)],
    }),
  );
}

/** Its chapters, labs and ending complete a unit, so practice that a release adds never reopens one. */
export const countedItems = ({ items }: Unit): readonly Item[] =>
  items.some(({ isRequired, isDone }) => isRequired && !isDone)
    ? items.filter((item) => item.kind !== 'shop' || !item.isUnneeded)
    : items.filter(({ isDone }) => isDone);

/** Of a chapter that has been read, only the missed questions are left, at a minute each. */
const minutesLeftIn = (item: Item) =>
  item.kind === 'chapter' && item.isTried ? item.questions.of - item.questions.done : item.minutes;

export function tally(items: readonly Item[]): { done: number; of: number; minutesLeft: number } {
  const left = items.filter(({ isDone }) => !isDone);
  return {
    done: items.length - left.length,
    of: items.length,
    minutesLeft: left.reduce((sum, item) => sum + minutesLeftIn(item), 0),
  };
}
