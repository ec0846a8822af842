import { bytesOf, contentOf, type LabFiles } from '../../../lab/format/files';
import { packZip } from '../../../lab/format/pack';
import { getMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { freeId, textAt } from '../lab-yaml';
import { studioMessages } from '../messages';
import { say } from '../notices';
import { useDraft } from './draft';

declare global {
  interface Window {
    /** Chromium's, in pages that come by https or from localhost. */
    showDirectoryPicker?(options: { id: string; mode: 'readwrite' }): Promise<FileSystemDirectoryHandle>;
  }
}

export const canSaveFolder = 'showDirectoryPicker' in window;

const idOf = (files: LabFiles) => freeId(textAt(files['lab.yaml'], 'id') ?? '', []);

export async function saveZip(): Promise<void> {
  const { files } = useDraft.getState();
  download(`${idOf(files)}.zip`, new Uint8Array(packZip(files)), 'application/zip');
}

/** Where a draft went last, and what was written there. */
let last: { opening: number; folder: FileSystemDirectoryHandle; files: LabFiles } | null = null;

const unless = (name: string) => (error: unknown) => {
  if (error instanceof DOMException && error.name === name) return undefined;
  throw error;
};

/** Writes the folder that `labs/` would have. What somebody else has written there is replaced only when the author says so. */
export async function saveFolder(): Promise<void> {
  const { files, opening } = useDraft.getState();
  const id = idOf(files);
  const known = last?.opening === opening && last.folder.name === id ? last : null;
  // After a failure or a no, the next time asks for a folder again.
  last = null;
  const picked =
    known?.folder ??
    (await window.showDirectoryPicker?.({ id: 'labs', mode: 'readwrite' }).catch(unless('AbortError')));
  if (!picked) return;
  const folder = picked.name === id ? picked : await picked.getDirectoryHandle(id, { create: true });
  const due: string[] = [];
  const foreign: string[] = [];
  for (const path of Object.keys({ ...known?.files, ...files })) {
    const there = await read(folder, path).catch(unless('NotFoundError'));
    if (there === files[path]) continue;
    due.push(path);
    if (there !== undefined && there !== known?.files[path]) foreign.push(path);
  }
  if (foreign.length > 0 && !confirm(getMessages(studioMessages).replace(foreign.join(', ')))) return;
  for (const path of due) await write(folder, path, files[path]);
  last = { opening, folder, files };
  say(getMessages(studioMessages).savedIn(id));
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
