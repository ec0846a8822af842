import { addedResultsIn, isAddedKey } from '../../../classroom/gradebook/added-results';
import { backupText, readGradebookBackup, restoredEntries } from '../../../classroom/gradebook/backup';
import { revisionsIn } from '../../../classroom/gradebook/course-changes';
import { COURSE } from '../../../classroom/gradebook/entries';
import { keepLabs } from '../../../classroom/gradebook/kept-labs';
import { readRoster } from '../../../classroom/gradebook/read-roster';
import { type ConfirmRename, rosterChanges } from '../../../classroom/gradebook/replace-roster';
import { restoredAdmission } from '../../../classroom/grades/served-exams';
import { isArchiveKey } from '../../../classroom/sittings/archive-keys';
import { readSyllabus } from '../../../course/syllabus/read';
import { LabError } from '../../../lab/format/problem';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { download } from '../../shared/files/download';
import { bytesOf } from '../../shared/files/read-file';
import { askOnce } from '../checkers';
import { SECRET } from '../live/secret';
import { entriesIn, storeEntries } from './entry-store';
import { fileResults, unfiledResults } from './filing';
import { revisionOf, tableFor } from './revisions';
import { allRows, rowKey, storedLabs, storeLab } from './tables';

/** Returns the rows that gave no student. Rejects with GradebookError. */
export async function openRoster(file: File, confirmRename: ConfirmRename): Promise<string[]> {
  const { students, skipped } = readRoster(await bytesOf(file));
  storeEntries(rosterChanges(entriesIn(), JSON.stringify(students), confirmRename));
  return skipped;
}

/** Includes the results that are still on their way. Returns false if a class server could not be asked for those. */
export async function saveBackup(): Promise<boolean> {
  const unread = SECRET ? await (await import('../live/connection')).unreadResults() : [];
  const exams = SECRET ? await (await import('../exams/archive')).examArchive() : [];
  const results = [
    ...allRows().map(({ submission }) => submission),
    ...unfiledResults(),
    ...(unread ?? []),
    ...addedResultsIn(entriesIn()),
  ];
  const distinct = new Map(results.map(({ source, text }) => [rowKey('', { source, text }), { source, text }]));

  const text = backupText({
    entries: [...new Map([...entriesIn(), ...(exams ?? [])])].filter(([key]) => !isAddedKey(key)),
    labs: storedLabs().map(({ lab, seconds, regrade }) => ({
      lab: lab.isCourse ? lab.id : lab.files,
      seconds,
      regrade,
    })),
    results: [...distinct.values()],
  });
  download(`gradebook-${new Date().toLocaleDateString('sv')}.json`, text, 'application/json');
  return unread !== null && exams !== null;
}

/** Adds what this browser lacks, and replaces nothing. Rejects with GradebookError, LabError or RefusalError. */
export async function restoreBackup(file: File, confirmRename?: ConfirmRename): Promise<void> {
  const { entries, labs, results } = readGradebookBackup(await bytesOf(file));
  const tables = [];
  for (const table of labs) {
    const { lab, problems } = await askOnce('open', table.lab);
    if (!lab) throw new LabError(problems);
    tables.push({ ...table, lab });
  }
  const ownLabs = storedLabs().map(({ lab }) => lab.id);
  // This browser may have another course, or other revisions, and backups of earlier releases keep no labs among their entries.
  const saved = new Map(entries);
  const course = saved.get(COURSE) ? readSyllabus(JSON.parse(saved.get(COURSE) ?? ''), ASSIGNABLE_LABS) : null;
  const kept = keepLabs(saved, [...tables.map(({ lab }) => revisionOf(lab)), ...revisionsIn(course)]);
  storeEntries(restoredEntries(entriesIn(), new Map([...saved, ...kept]), confirmRename));
  // The class file may lack sittings that this browser has restored before.
  storeEntries(entries.filter(([key]) => isArchiveKey(key)));
  if (SECRET) storeEntries(restoredAdmission(saved, results));
  // First, because a lab without results is not kept.
  await fileResults(SECRET ? await (await import('../live/connection')).renameForeignResults(results) : results);
  // A recorded grade applies only to a table that knows its lab's history.
  for (const table of tables)
    if (!ownLabs.includes(table.lab.id)) storeLab({ ...tableFor(table.lab, table), usedAt: 0 });
}
