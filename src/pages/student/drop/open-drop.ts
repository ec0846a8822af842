import type { ChosenFile } from '../../../engine/incident/protocol';
import { listDroppedFiles } from '../../shared/files/dropped-files';
import { bytesOf } from '../../shared/files/read-file';
import { openWorldFile } from '../backup/world-files';
import { navigate, showWorkspace, usePage } from '../pages';
import { kindOf } from './kind';

interface Drop {
  readonly entries: readonly (FileSystemEntry | File | null)[];
  /** The same items, without looking into folders. */
  readonly files: readonly File[];
  /** The machine on whose terminal they were dropped. */
  readonly machine: string | undefined;
}

/** A folder with more is neither a lab nor a report, and takes long to list. */
const FILES_MAX = 20_000;

async function listed({ entries, files }: Drop): Promise<ChosenFile[]> {
  const hasFolder = entries.some((entry) => entry && 'isDirectory' in entry && entry.isDirectory);
  if (!hasFolder) {
    // Otherwise an upload would take a deleted file for a folder, and the incident reader for a damaged one.
    await Promise.all(files.map((file) => bytesOf(file, 1)));
    return files.map((file) => ({ path: file.name, file }));
  }
  let count = 0;
  const found = await listDroppedFiles(entries, () => {
    if (++count > FILES_MAX) throw new RangeError();
  }).catch(() => []);
  return found.map(([path, file]) => ({ path, file }));
}

/** Opens dropped files as what they are, or uploads them. Labs, courses and work are of no use on a machine, so they open anywhere. */
export async function openDrop(drop: Drop): Promise<void> {
  const files = await listed(drop);
  const kind = (await kindOf(files)) ?? (usePage.getState().page === 'incident' ? 'incident' : null);
  const openIncident = async () => {
    navigate('#incident');
    await (await import('../incident/session')).openFiles(files);
  };
  if (kind === 'work') return (await import('../portfolio/dropped-work')).openDroppedWork(files);
  if (kind === 'syllabus') {
    const [{ joinSyllabus }, { readSyllabusFiles }] = await Promise.all([
      import('../syllabus/state'),
      import('../../shared/files/syllabus-files'),
    ]);
    await joinSyllabus(readSyllabusFiles(files));
    return navigate('#home');
  }
  if (drop.machine && kind !== 'lab') {
    const { uploadFiles } = await import('../../shared/transfer/upload');
    return uploadFiles(drop.machine, drop.files, kind === 'incident' ? openIncident : undefined);
  }
  if (kind === 'incident') return openIncident();
  if (kind === 'world' && files[0]) return openWorldFile(files[0].file);
  showWorkspace();
  // The lab reader says best what is wrong with anything else.
  await (await import('../lab/import-lab')).openDropped(drop.entries);
}
