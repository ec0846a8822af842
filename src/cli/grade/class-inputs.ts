import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { addedResultsIn, isAddedKey } from '../../classroom/gradebook/added-results';
import { type GradebookBackup, readGradebookBackup } from '../../classroom/gradebook/backup';
import type { Entries } from '../../classroom/gradebook/entries';
import { HISTORY_FILE, readHistoryFile } from '../../classroom/gradebook/history-file';
import { sittingsWithoutResult } from '../../classroom/grades/sitting-results';
import { beginsAsSqlite } from '../../classroom/server/class-file-check';
import { readClassFile } from '../../classroom/server/database';
import { ClassStore } from '../../classroom/server/store';
import { SYLLABUS_FILE } from '../../course/syllabus/model';
import { syllabusFilesOf, syllabusOfLink } from '../../course/syllabus/pack';
import type { Catalogue } from '../../lab/catalogue';
import type { FileEntry, LabFiles } from '../../lab/format/files';
import { isZip, zipEntries } from '../../lab/format/zip';
import type { Language } from '../../text/translated';
import { labCatalogue } from '../labs';
import { filesAt } from './inputs';
import { type ClassSource, classSource } from './server/class-source';
import { changedSummaries, resultOfSitting } from './server/sitting-summaries';

const isLink = (name: string) => /#(.*&)?syllabus=/.test(name);
const coursePath = (name: string) => (statSync(name).isDirectory() ? join(name, SYLLABUS_FILE) : name);

/** A course's link, zip or folder, or its file with `labs/` beside it. Throws LabError. */
export function readCourseFiles(name: string): LabFiles {
  if (isLink(name)) return syllabusOfLink(name);
  const path = coursePath(name);
  const [bytes, folder] = [readFileSync(path), dirname(path)];
  if (isZip(bytes)) return syllabusFilesOf([[basename(path), bytes]]);
  const labs = existsSync(join(folder, 'labs')) ? filesAt(join(folder, 'labs')) : [];
  return syllabusFilesOf([
    [SYLLABUS_FILE, bytes],
    ...labs.map((file): FileEntry => [relative(folder, file), readFileSync(file)]),
  ]);
}

/** The histories of a course's labs, if it came from the class page with its solutions. Throws LabError and GradebookError. */
export function readCourseHistory(name: string): Entries {
  if (isLink(name)) return new Map();

  const path = coursePath(name);
  const bytes = readFileSync(path);
  const beside = join(dirname(path), HISTORY_FILE);
  const history = isZip(bytes)
    ? zipEntries(bytes, path)
        .find((entry) => basename(entry.path) === HISTORY_FILE)
        ?.read()
    : existsSync(beside) && readFileSync(beside);
  return history ? readHistoryFile(history) : new Map();
}

/** A gradebook's backup, or a class file. Throws GradebookError and CliError. */
export async function readClass(
  path: string,
  catalogue = labCatalogue(),
  language: Language = 'en',
): Promise<GradebookBackup> {
  const bytes = readFileSync(path);
  if (!beginsAsSqlite(bytes)) return readGradebookBackup(bytes);
  const file = readClassFile(path, language);
  try {
    const store = new ClassStore(file);
    const received = store.resultsAfter(0, Number.MAX_SAFE_INTEGER);
    const entries = new Map(store.entriesAfter(0).map(({ key, value }) => [key, value]));
    const hasSittings = file.all("SELECT 1 FROM sqlite_schema WHERE name = 'sittings'").length > 0;
    const sat = hasSittings ? await collectSittings(classSource(store), entries, catalogue) : [];
    return {
      entries: [...entries].filter(([key]) => !isAddedKey(key)),
      labs: [],
      results: [
        ...received.map(({ number, text }) => ({ source: `${path} (${number})`, text })),
        ...sat.map((text) => ({ source: path, text })),
        ...addedResultsIn(entries),
      ],
    };
  } finally {
    file.close();
  }
}

/** Returns the results of the sittings that have ended since the server stopped, and brings `entries` up to date. */
async function collectSittings(
  source: ClassSource,
  entries: Map<string, string>,
  catalogue: Catalogue,
): Promise<string[]> {
  for (const entry of await changedSummaries(source, entries)) entries.set(...entry);

  const texts: string[] = [];
  for (const summary of sittingsWithoutResult(entries)) {
    const work = await source.workOf(summary.id, summary.input);
    if (!work) continue;

    const { entry, text } = await resultOfSitting(summary, work, catalogue);
    entries.set(...entry);
    if (text) texts.push(text);
  }
  return texts;
}
