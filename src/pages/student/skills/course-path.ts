/** The built-in course as one list of activities, and what each of them builds on. */
import { ENTRIES, furtherLabs, labsAfter, type Order, partsOf } from '../../../course/contents';
import type { Entry } from '../../../course/schema';
import type { Activity, Summary } from '../../../course/syllabus/model';

export function coursePath(order: Order, labs: readonly Summary[]): Activity[] {
  const labActivities = (ids: readonly string[]) =>
    ids.flatMap((id) => labs.filter((lab) => lab.id === id)).map((lab): Activity => ({ ...lab, kind: 'lab' }));

  return partsOf(order)
    .flatMap(({ chapters }) => chapters)
    .flatMap((entry): Activity[] => [
      { kind: 'chapter', id: entry.id, title: entry.title, duration: entry.minutes },
      ...labActivities(labsAfter(entry, order)),
    ])
    .concat(labActivities(furtherLabs(order)));
}

const belongsTo = (entry: Entry, { kind, id }: Activity) =>
  kind === 'chapter' ? id === entry.id : entry.labs.includes(id);

/**
 * The earliest activity before `wanted` that it builds on and that the learner lacks. A chapter's questions or any one of its
 * labs show that the learner knows it, and what it builds on in turn.
 */
export function missingPrerequisite(
  wanted: Activity,
  path: readonly Activity[],
  isDone: (activity: Activity) => boolean,
): Activity | undefined {
  const done = path.filter(isDone);
  const unknownBefore = ({ requires }: Entry): Entry[] =>
    ENTRIES.filter((entry) => requires.includes(entry.id) && !done.some((each) => belongsTo(entry, each))).flatMap(
      (entry) => [entry, ...unknownBefore(entry)],
    );

  const unknown = ENTRIES.filter((entry) => belongsTo(entry, wanted)).flatMap(unknownBefore);
  return path.slice(0, path.indexOf(wanted)).find((each) => unknown.some((entry) => belongsTo(entry, each)));
}
