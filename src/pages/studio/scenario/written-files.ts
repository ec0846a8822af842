/** Writes the lab's files without overwriting what the author has changed in them. */
import { entryOf } from '../../../kernel/records';
import type { LabFiles } from '../../../lab/format/files';

/** The files that the author has changed or deleted since the steps wrote them. */
export const editedFiles = (written: LabFiles, files: LabFiles): string[] =>
  Object.keys(written).filter((name) => entryOf(files, name) !== entryOf(written, name));

/** The changes to the draft's files, in which null deletes one. */
export function changesFor(written: LabFiles, files: LabFiles, next: LabFiles): Record<string, string | null> {
  const untouched = Object.keys({ ...written, ...next }).filter(
    (name) => entryOf(files, name) === entryOf(written, name),
  );

  return Object.fromEntries(untouched.map((name) => [name, entryOf(next, name) ?? null]));
}
