import { syllabusFilesOf } from '../../../course/syllabus/pack';
import { type FileEntry, type LabFiles, tally } from '../../../lab/format/files';
import { bytesOf } from './read-file';

/** Reads a course from chosen or dropped files. Rejects with LabError. */
export async function readSyllabusFiles(files: readonly { path: string; file: File }[]): Promise<LabFiles> {
  const count = tally();
  const entries: FileEntry[] = [];
  for (const { path, file } of files) {
    count(path, file.size);
    entries.push([path, await bytesOf(file)]);
  }
  return syllabusFilesOf(entries);
}
