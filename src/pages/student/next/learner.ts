import { PRACTICE } from '../../../course/practice';
import type { Entry } from '../../../course/schema';
import type { LabSummary } from '../../../engine/ports';
import { type Item, keyOf, practiceItem } from '../path/items';
import { unitsOf } from '../path/units';
import type { LearnerRecord } from '../skills/record';

/** What the rules of the next step ask about a learner's record. */
export function learnerOf(record: LearnerRecord, labs: readonly LabSummary[]) {
  const { skipped = [], recent = [] } = record.progress;
  const path = unitsOf(record, labs).flatMap(({ items }) => items);
  const byKey = new Map(path.map((item) => [item.key, item]));

  const isSkipped = (key: string) => skipped.includes(key);
  const isBehind = ({ isTried, key }: Pick<Item, 'isTried' | 'key'>) => isTried || isSkipped(key);
  const chapterOf = (id: string | null) => byKey.get(keyOf('chapter', id ?? ''));

  /** To skip a chapter is to say that one knows it. */
  function hasRead({ id }: Entry): boolean {
    const chapter = chapterOf(id);
    return chapter !== undefined && isBehind(chapter);
  }

  return {
    record,
    path,
    recent,
    /** Every kind of task and every cause, in the order of their lessons. */
    practice: PRACTICE.map((each) => practiceItem(each, record)),
    /** The chapters and labs among the recent steps. Tasks and drills don't move the learner along the path. */
    visited: recent.flatMap((key) => byKey.get(key) ?? []).filter(({ kind }) => kind === 'chapter' || kind === 'lab'),
    chapterOf,
    isSkipped,
    /** Failure holds nobody back. */
    isBehind,
    hasRead,
    isTaught: ({ lessons }: Item) => lessons.every(hasRead),
  };
}

export type Learner = ReturnType<typeof learnerOf>;
