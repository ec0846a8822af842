/** The files that a machine's ordinary users can get at. */
import { weakMemoize } from '../kernel/memoize';
import type { Directory, RegularFile } from '../world/file';
import type { Machine } from '../world/machine';
import { peekInode, readFileIfThere } from './files';

const OTHERS_READ = 0o004;
const OTHERS_ENTER = 0o001;

/** Relative paths. Cached for each folder, because a command leaves nearly all of them as they were. */
const textsBelow = weakMemoize((folder: Directory): [path: string, file: RegularFile][] =>
  Object.entries(folder.entries).flatMap(([name, inode]): [string, RegularFile][] => {
    if (inode.kind === 'directory' && inode.mode & OTHERS_ENTER)
      return textsBelow(inode).map(([path, file]) => [`/${name}${path}`, file]);

    return inode.kind === 'file' && !inode.program && inode.mode & OTHERS_READ ? [[`/${name}`, inode]] : [];
  }),
);

/** Where on the system disk every user can read a secret file's content: in the file itself, or in a copy. */
export function publicCopiesOf(machine: Machine, secret: string): string[] {
  const content = readFileIfThere(machine, secret);
  if (!content) return [];

  return textsBelow(peekInode(machine, '/') as Directory).flatMap(([path, file]) =>
    file.content === content ? path : [],
  );
}
