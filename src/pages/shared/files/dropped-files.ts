import { filesOf, isLitter, type LabFiles, tally } from '../../../lab/format/files';
import { unpackZip } from '../../../lab/format/pack';

type Named = readonly [path: string, file: File];

/** A zip, a folder or the files of one, from a file chooser. Rejects with LabError. */
export function chosenFiles(files: readonly File[]): Promise<LabFiles> {
  return read(files.map((file) => [file.webkitRelativePath || file.name, file]));
}

/** The same from a drop; to be called while its event is handled, as the browser takes the files away then. */
export function droppedFiles(transfer: DataTransfer): Promise<LabFiles> {
  return entryFiles([...transfer.items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile()));
}

/** The same from what was taken of a drop. */
export async function entryFiles(entries: readonly (FileSystemEntry | File | null)[]): Promise<LabFiles> {
  return read(await filesBelow(entries));
}

/** The files of a drop, and those in its folders. Rejects with LabError. */
export async function filesBelow(entries: readonly (FileSystemEntry | File | null)[]): Promise<Named[]> {
  const found: Named[] = [];
  // Somebody may have dropped their home folder.
  const count = tally();
  const visit = async (entry: FileSystemEntry): Promise<void> => {
    if (isLitter(entry.name)) return;
    const path = entry.fullPath.slice(1);
    if (entry.isFile) {
      count(path, 0);
      found.push([path, await new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject))]);
      return;
    }
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    const more = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    for (let batch = await more(); batch.length > 0; batch = await more())
      for (const below of batch) await visit(below);
  };
  for (const entry of entries) {
    if (entry instanceof File) found.push([entry.name, entry]);
    else if (entry) await visit(entry);
  }
  return found;
}

async function read(all: readonly Named[]): Promise<LabFiles> {
  const files = all.filter(([path]) => !isLitter(path));
  const count = tally();
  for (const [path, { size }] of files) count(path, size);
  const entries = await Promise.all(
    files.map(async ([path, file]) => [path, new Uint8Array(await file.arrayBuffer())] as const),
  );
  const [only, second] = entries;
  return only && !second && /\.zip$/i.test(only[0]) ? unpackZip(only[1], only[0]) : filesOf(entries);
}
