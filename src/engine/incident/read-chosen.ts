import { isBinaryJournal, isRelevant } from '../../incidents/files/relevance';
import type { GivenFile } from '../../incidents/files/unpack';
import { checkGivenSize, IncidentError } from '../../incidents/problems';
import type { ChosenFile } from './protocol';

/** Reads the files that were dropped or chosen; of a folder, only the relevant ones. Throws IncidentError. */
export function readChosen(chosen: readonly ChosenFile[]): Promise<GivenFile[]> {
  const wanted = chosen.flatMap(({ path, file }) => {
    if (!path.includes('/') || isRelevant(path)) return { path, file };
    // Only its name is needed, for a note.
    return isBinaryJournal(path) ? { path, file: new File([], file.name) } : [];
  });
  checkGivenSize(wanted.map(({ file }) => file.size));
  return Promise.all(wanted.map(read));
}

async function read({ path, file }: ChosenFile): Promise<GivenFile> {
  const content = await file.arrayBuffer().catch(() => {
    throw new IncidentError('damaged', path);
  });
  return { path, bytes: new Uint8Array(content), time: file.lastModified, isFromArchive: path.includes('/') };
}
