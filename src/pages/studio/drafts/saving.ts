import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { textAt, uniqueId } from '../../../authoring/lab-yaml';
import { isSecretExam } from '../../../course/syllabus/secret-exam';
import { entryOf } from '../../../kernel/records';
import { bytesOf, contentOf, type LabFiles } from '../../../lab/format/files';
import { packZip } from '../../../lab/format/pack';
import { studentEdition } from '../../../lab/format/student-edition';
import { getMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { useSettings } from '../../shared/state/settings';
import { requireReadyLab } from '../exercise/readiness';
import { studioMessages } from '../messages';
import { showErrorNotice, showNotice } from '../notices';
import { titleOf } from '../scenario/steps';
import { useDraft } from './draft';

declare global {
  interface Window {
    /** Available only in Chromium, on https or localhost. */
    showDirectoryPicker?(options: { id: string; mode: 'readwrite' }): Promise<FileSystemDirectoryHandle>;
  }
}

export const canSaveFolder = 'showDirectoryPicker' in window;

const idOf = (files: LabFiles) => uniqueId(textAt(files['lab.yaml'], 'id') ?? '', []);

/** Unlike the lab, its source can be saved while questions are open. */
export function saveExercise(): void {
  download(EXERCISE_FILE, useDraft.getState().files[EXERCISE_FILE] ?? '', 'text/markdown');
}

function downloadZip(files: LabFiles, suffix: string): void {
  // A scenario's id is random.
  const { steps } = useDraft.getState();
  const title = steps && titleOf(steps, useSettings.getState().language).match(/[\p{L}\p{N}]+/gu);
  download(`${title?.join('-') ?? idOf(files)}-${suffix}.zip`, new Uint8Array(packZip(files)), 'application/zip');
}

/** The author's own copy. */
export async function saveZip(): Promise<void> {
  if (requireReadyLab()) downloadZip(useDraft.getState().files, 'with-solutions');
}

/** Throws LabError while the lab can't be read. */
export async function saveStudentZip(): Promise<void> {
  if (!requireReadyLab()) return;

  const { files } = useDraft.getState();
  if (isSecretExam(files)) showErrorNotice(getMessages(studioMessages).linkSecretExam);
  else downloadZip(studentEdition(files), 'student');
}

/** The folder of the last save, and the files written to it. */
let last: { generation: number; folder: FileSystemDirectoryHandle; files: LabFiles } | null = null;

const ignoreError = (name: string) => (error: unknown) => {
  if (error instanceof DOMException && error.name === name) return undefined;
  throw error;
};

/** Saves the draft as a lab folder. Asks before overwriting files that were changed by something else. */
export async function saveFolder(): Promise<void> {
  if (!requireReadyLab()) return;

  const { files, generation } = useDraft.getState();
  const id = idOf(files);
  const known = last?.generation === generation && last.folder.name === id ? last : null;
  // If this save fails or is cancelled, the next one asks for a folder again.
  last = null;
  const picked =
    known?.folder ??
    (await window.showDirectoryPicker?.({ id: 'labs', mode: 'readwrite' }).catch(ignoreError('AbortError')));
  if (!picked) return;
  const folder = picked.name === id ? picked : await picked.getDirectoryHandle(id, { create: true });
  const changed: string[] = [];
  const conflicts: string[] = [];
  for (const path of Object.keys({ ...known?.files, ...files })) {
    const onDisk = await read(folder, path).catch(ignoreError('NotFoundError'));
    if (onDisk === entryOf(files, path)) continue;
    changed.push(path);
    if (onDisk !== undefined && onDisk !== entryOf(known?.files, path)) conflicts.push(path);
  }
  if (conflicts.length > 0 && !confirm(getMessages(studioMessages).replace(conflicts.join(', ')))) return;
  for (const path of changed) await write(folder, path, entryOf(files, path));
  last = { generation, folder, files };
  showNotice(getMessages(studioMessages).savedIn(id));
}

async function descend(top: FileSystemDirectoryHandle, path: string, create: boolean) {
  const names = path.split('/');
  let folder = top;
  for (const name of names.slice(0, -1)) folder = await folder.getDirectoryHandle(name, { create });
  return { folder, name: names.at(-1) as string };
}

async function read(top: FileSystemDirectoryHandle, path: string): Promise<string> {
  const { folder, name } = await descend(top, path, false);
  const file = await (await folder.getFileHandle(name)).getFile();
  return contentOf(path, new Uint8Array(await file.arrayBuffer()));
}

async function write(top: FileSystemDirectoryHandle, path: string, content: string | undefined): Promise<void> {
  const { folder, name } = await descend(top, path, true);
  if (content === undefined) return folder.removeEntry(name);
  const stream = await (await folder.getFileHandle(name, { create: true })).createWritable();
  await stream.write(new Uint8Array(bytesOf(content)));
  await stream.close();
}
