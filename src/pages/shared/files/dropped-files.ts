import { filesOf, isLitter, type LabFiles, tally } from '../../../lab/format/files';
import { unpackZip } from '../../../lab/format/pack';
import { bytesOf, InaccessibleFileError } from './read-file';

type PathAndFile = readonly [path: string, file: File];

/** Reads a lab from a file picker selection: a zip, a folder or loose files. Rejects with LabError or InaccessibleFileError. */
export function chosenFiles(files: readonly File[]): Promise<LabFiles> {
  return read(files.map((file) => [file.webkitRelativePath || file.name, file]));
}

/** Reads a lab from a drop. Call it synchronously in the event handler: the browser clears `transfer` afterwards. */
export function droppedFiles(transfer: DataTransfer): Promise<LabFiles> {
  return entryFiles([...transfer.items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile()));
}

/** Reads a lab from entries that were already taken from a drop event. */
export async function entryFiles(entries: readonly (FileSystemEntry | File | null)[]): Promise<LabFiles> {
  return read(await listDroppedFiles(entries));
}

/** Lists the dropped files, descending into folders. Rejects with LabError or InaccessibleFileError. */
export async function listDroppedFiles(
  entries: readonly (FileSystemEntry | File | null)[],
  // Enforces the limits while walking, in case the user dropped a huge folder.
  count = tally(),
): Promise<PathAndFile[]> {
  const found: PathAndFile[] = [];
  const visit = async (entry: FileSystemEntry): Promise<void> => {
    if (isLitter(entry.name)) return;
    const path = entry.fullPath.slice(1);
    const access = <T>(request: (resolve: (value: T) => void, reject: () => void) => void) =>
      new Promise<T>((resolve, reject) => request(resolve, () => reject(new InaccessibleFileError(path))));
    if (entry.isFile) {
      count(path, 0);
      found.push([path, await access<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject))]);
      return;
    }
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    const readBatch = () => access<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    for (let batch = await readBatch(); batch.length > 0; batch = await readBatch())
      for (const child of batch) await visit(child);
  };
  for (const entry of entries) {
    if (entry instanceof File) found.push([entry.name, entry]);
    else if (entry) await visit(entry);
  }
  return found;
}

async function read(all: readonly PathAndFile[]): Promise<LabFiles> {
  const files = all.filter(([path]) => !isLitter(path));
  const count = tally();
  for (const [path, { size }] of files) count(path, size);
  const entries = await Promise.all(files.map(async ([path, file]) => [path, await bytesOf(file)] as const));
  const [only, second] = entries;
  return only && !second && /\.zip$/i.test(only[0]) ? unpackZip(only[1], only[0]) : filesOf(entries);
}
