import { currentLab, historyPrint, isRegraded, latestRevision } from '../../../classroom/gradebook/kept-labs';
import { gradedLabsOf } from '../../../course/syllabus/assignable';
import { activitiesOf } from '../../../course/syllabus/model';
import { RefusalError } from '../../../engine/class/refusal';
import { labPrint } from '../../../lab/format/files';
import { LabError } from '../../../lab/format/problem';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import type { Checker } from '../checkers';
import { showTable, useClass } from '../state';
import { storedCourse } from './course';
import { entriesIn } from './entry-store';
import { noteOpened, noteUsed, tableFor } from './revisions';
import { allRows, basisOf, storedLab, storeLab } from './tables';

/** Keeps each table's lab in step with the course and with the revisions that the class keeps. */

export const OPEN_SECONDS = 60;

/** What each table's lab was last read from in this tab, and the revision that came of it. */
const read = new Map<string, { course: unknown; kept: string; revision?: string }>();

function keptFor(id: string, entries = entriesIn()): string {
  return [latestRevision(entries, id), isRegraded(entries, id), historyPrint(entries, id)].join(' ');
}

/** The tables whose grades may be by other goals than the class's. */
export function unreadLabs(): string[] {
  const [course, entries] = [storedCourse(), entriesIn()];
  return [...new Set(allRows().map(({ table }) => table))].filter((id) => {
    const last = read.get(id);
    if (!last || last.course !== course) return true;
    return last.kept !== keptFor(id, entries) || last.revision !== storedLab(id)?.lab.revision;
  });
}

/** A built-in lab is read again, since an update may change it. Rejects with LabError or RefusalError. */
export async function readLabOf(id: string, checker: Checker): Promise<void> {
  const source = { course: storedCourse(), kept: keptFor(id) };
  const note = () => read.set(id, { ...source, revision: storedLab(id)?.lab.revision });
  try {
    await updateTable(id, checker);
    note();
  } catch (error) {
    // On a busy computer, the next round tries again.
    if (!(error instanceof RefusalError && error.refused.reason === 'time')) note();
    throw error;
  }
}

async function updateTable(id: string, checker: Checker): Promise<void> {
  const [course, before] = [storedCourse(), storedLab(id)];
  if (before) noteUsed(before.lab, before.regrade);
  const builtIn = gradedLabsOf(ASSIGNABLE_LABS).some((lab) => lab.id === id) ? id : undefined;
  const source = (await currentLab(entriesIn(), course, id)) ?? builtIn;
  if (source === undefined) return;
  const { lab: opened, problems } = await checker.ask(OPEN_SECONDS, 'open', source);
  if (!opened) throw new LabError(problems);

  const stored = storedLab(id);
  // The instructor has opened another revision meanwhile, which the next round will see.
  if (stored?.lab.revision !== before?.lab.revision) return;
  // A kept revision has no solutions, so the table's own copy is the better one.
  const isInCourse = course !== null && activitiesOf(course).some((activity) => activity.id === id);
  const isSame =
    isInCourse || opened.isCourse
      ? labPrint(stored?.lab.files ?? {}) === labPrint(opened.files) && stored?.lab.title.en === opened.title.en
      : stored?.lab.revision === opened.revision;
  const lab = stored && isSame ? stored.lab : opened;
  if (stored) noteOpened(lab, stored.lab);

  const table = tableFor(lab, stored ?? { seconds: useClass.getState().seconds, regrade: false });
  if (stored && isSame && basisOf(stored) === basisOf(table)) return;
  storeLab({ ...table, usedAt: stored?.usedAt ?? 0 });
  if (useClass.getState().lab?.id === id) showTable(lab);
}
