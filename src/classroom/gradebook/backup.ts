import CRC32 from 'crc-32';
import * as z from 'zod/mini';
import { isSecretExam } from '../../course/syllabus/secret-exam';
import { decodeText, EncodingError } from '../../text/decode';
import { inheritedEntries } from '../grades/inherited';
import { GRADED_THROUGH, OVERRIDE, SITTING } from '../grades/keys';
import { validateGradeEntries } from '../grades/schemas';
import { isArchiveKey } from '../sittings/archive-keys';
import { loggedChangeSchema } from '../sittings/changes';
import { browsersKey, COURSE, commentKey, type Entries, firstSettingsKey, isAdmissionKey, ROSTER } from './entries';
import { keptFiles } from './kept-labs';
import { GradebookError } from './messages';
import { type ConfirmRename, rosterChanges } from './replace-roster';
import { rosterIn, rosterSchema } from './students';

const FORMAT = 3;
const files = z.record(z.string(), z.string());
/** Backups have a checksum since 2.0.0. */
const header = z.object({ quorate: z.literal('gradebook'), format: z.int(), checksum: z.optional(z.int()) });

/** The records of its grades are among the entries. */
const backupSchema = z.object({
  entries: z.array(z.tuple([z.string(), z.string()])),
  /** A built-in lab's id or the files of the instructor's own, and how its results are graded. */
  labs: z.array(
    z.object({ lab: z.union([z.string(), files]), seconds: z.number().check(z.positive()), regrade: z.boolean() }),
  ),
  results: z.array(z.object({ source: z.string(), text: z.string() })),
});

export type GradebookBackup = z.infer<typeof backupSchema>;

/** The lowest format that makes every release refuse the backup if it would mishandle it. */
function formatOf({ entries, labs }: GradebookBackup): number {
  const hasKey = (test: (key: string) => boolean) => entries.some(([key, value]) => value && test(key));
  const ownLabs = [
    ...keptFiles(new Map(entries)),
    ...labs.flatMap(({ lab }) => (typeof lab === 'string' ? [] : [lab])),
  ];

  // 1.2.0 would hand out an exam's secret, and overlook who may sit. The rules of exams are in their archive.
  if (ownLabs.some(isSecretExam) || hasKey(isAdmissionKey) || hasKey(isArchiveKey)) return 3;

  // It would also take a renamed student's results off their line of the roster.
  if (rosterIn(new Map(entries)).some(({ formerNames }) => formerNames)) return 3;

  // 1.1.0 would overlook changed grades and sittings.
  return hasKey((key) => key.startsWith(OVERRIDE) || key.startsWith(SITTING)) ? 2 : 1;
}

const checksumOf = (file: object) => CRC32.str(JSON.stringify({ ...file, checksum: undefined })) >>> 0;

export function backupText(backup: GradebookBackup): string {
  const file = { quorate: 'gradebook', format: formatOf(backup), ...backup };
  return `${JSON.stringify({ ...file, checksum: checksumOf(file) })}\n`;
}

/** Throws GradebookError. */
export function readGradebookBackup(bytes: Uint8Array): GradebookBackup {
  try {
    const value: unknown = JSON.parse(decodeText(bytes));
    const { format, checksum } = z.parse(header, value);
    if (format > FORMAT) throw new GradebookError('release');
    if (checksum !== undefined && checksum !== checksumOf(value as object)) throw new GradebookError('backup');

    const backup = z.parse(backupSchema, value);
    const entries = new Map(backup.entries);
    z.parse(rosterSchema, JSON.parse(entries.get(ROSTER) || '[]'));
    z.parse(files, JSON.parse(entries.get(COURSE) || '{}'));
    validateGradeEntries(entries);
    for (const [key, value] of entries) {
      if (value && key.startsWith(firstSettingsKey(''))) z.parse(loggedChangeSchema, JSON.parse(value));
      if (value && key.startsWith(browsersKey(''))) z.parse(z.array(z.string()), JSON.parse(value));
    }

    // Another class file numbers its results differently.
    entries.delete(GRADED_THROUGH);
    return { ...backup, entries: [...entries, ...inheritedEntries(entries)] };
  } catch (error) {
    const isDamaged =
      error instanceof SyntaxError || error instanceof EncodingError || error instanceof z.core.$ZodError;
    throw isDamaged ? new GradebookError('backup') : error;
  }
}

/** What a backup adds to a gradebook's entries. Of two comments on a student, neither is lost. */
export function restoredEntries(own: Entries, saved: Entries, confirm?: ConfirmRename): [string, string][] {
  const roster = own.get(ROSTER);
  const entries = new Map([...saved, ...(roster ? rosterChanges(saved, roster, confirm) : [])]);
  return [...entries].flatMap(([key, value]): [string, string][] => {
    const kept = own.get(key);
    if (!kept) return [[key, value]];
    // It is the gradebook's own roster, with any other names that the backup has for its students.
    if (key === ROSTER && value !== kept) return [[key, value]];
    if (!key.startsWith(commentKey('')) || kept.includes(value)) return [];
    return [[key, value.includes(kept) ? value : `${kept} ${value}`]];
  });
}
