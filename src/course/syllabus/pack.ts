import { contentOf, type FileEntry, filesOf, isLitter, type LabFiles, tally } from '../../lab/format/files';
import { entriesOfLink, entriesOfZip, packLink, unpackZip } from '../../lab/format/pack';
import { LabError, problemIn } from '../../lab/format/problem';
import { isZip } from '../../lab/format/zip';
import { inOwnLab, syllabusFiles } from './files';
import { MISTAKES } from './mistakes';
import { isSyllabusPath, SYLLABUS_FILE, SYLLABUS_LINK } from './model';

/** The URL fragment that opens a course on the home page. */
export const syllabusLink = (files: LabFiles): string => `home&${packLink(files, SYLLABUS_LINK)}`;

/** Accepts a fragment or a whole URL. Throws LabError. */
export const syllabusOfLink = (link: string): LabFiles => decode(entriesOfLink(link, SYLLABUS_LINK));

/** Decodes a course's zip, its folder, or a course file of any name by itself. Throws LabError. */
export function syllabusFilesOf(entries: readonly FileEntry[]): LabFiles {
  const [only, second] = entries;
  if (!only || second) return decode(entries);
  const [name, bytes] = only;
  return decode(isZip(bytes) ? entriesOfZip(bytes, name) : [[SYLLABUS_FILE, bytes]]);
}

function decode(given: readonly FileEntry[]): LabFiles {
  const entries = given
    .map(([path, bytes]): FileEntry => [path.replaceAll('\\', '/').normalize('NFC'), bytes])
    .filter(([path]) => !isLitter(path));
  const count = tally();
  for (const [path, bytes] of entries) count(path, bytes.length);
  const [main] = entries.filter(([path]) => isSyllabusPath(path)).sort(([a], [b]) => a.length - b.length);
  if (!main) throw new LabError([problemIn(SYLLABUS_FILE, MISTAKES.missing())]);
  const labs = new Map<string, LabFiles>();
  for (const [path, bytes] of entries) {
    const [, folder, name] = /^((?:.*\/)?([^/]+)\/)lab\.yaml$/i.exec(path) ?? [];
    if (folder && name)
      labs.set(
        name,
        inOwnLab(name, () => filesOf(entries.filter(([other]) => other.startsWith(folder)))),
      );
    // The studio exports a lab as a zip.
    const [, zipped] = /(?:^|\/)labs\/([^/]+)\.zip$/i.exec(path) ?? [];
    if (zipped) labs.set(zipped, unpackZip(bytes, path));
  }
  return syllabusFiles(contentOf(SYLLABUS_FILE, main[1]), labs);
}
