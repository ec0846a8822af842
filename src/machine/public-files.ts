/** The files that a machine's ordinary users can get at. */
import { weakMemoize } from '../kernel/memoize';
import type { Directory, RegularFile } from '../world/file';
import type { Machine } from '../world/machine';
import { peekInode, readFileIfThere } from './files';

const OTHERS_READ = 0o004;
const OTHERS_ENTER = 0o001;
/** A shorter text may be in another file by chance. */
const SECRET_LENGTH_MIN = 16;
/** A locked account's hash follows a `!`. */
const HASH_OR_TOKEN = /\$\w+\$[^:\s]+|(?<="token": ")[^"]+/g;

/** Relative paths. Cached for each folder, because a command leaves nearly all of them as they were. */
const textsBelow = weakMemoize((folder: Directory): [path: string, file: RegularFile][] =>
  Object.entries(folder.entries).flatMap(([name, inode]): [string, RegularFile][] => {
    if (inode.kind === 'directory' && inode.mode & OTHERS_ENTER)
      return textsBelow(inode).map(([path, file]) => [`/${name}${path}`, file]);

    return inode.kind === 'file' && !inode.program && inode.mode & OTHERS_READ ? [[`/${name}`, inode]] : [];
  }),
);

function isOpenToAll(machine: Machine, folder: string): boolean {
  const names = folder.split('/');
  return names.every((_, at) => (peekInode(machine, `${names.slice(0, at + 1).join('/')}/`)?.mode ?? 0) & OTHERS_ENTER);
}

/** A folder's entries lead to what a mount hides, so each mounted volume is searched from its own root. */
function publicTexts(machine: Machine): [path: string, file: RegularFile][] {
  const mounted = (machine.mounts ?? []).map(({ target }) => target).filter((target) => target !== '/');

  return ['', ...mounted].flatMap((top) => {
    const inode = peekInode(machine, top || '/');
    if (inode?.kind !== 'directory' || !isOpenToAll(machine, top)) return [];

    return top ? textsBelow(inode).map(([path, file]): [string, RegularFile] => [top + path, file]) : textsBelow(inode);
  });
}

/** What gives a file's secret away by itself: a password's hash, a token of pcsd, or else the whole key. */
function secretsIn(content: string): string[] {
  const parts = content.match(HASH_OR_TOKEN) ?? [];
  return [content.trim(), ...parts].filter(({ length }) => length >= SECRET_LENGTH_MIN);
}

/** Where every user can read a file's secret: in the file itself, or in a copy, also an edited one. */
export function publicCopiesOf(machine: Machine, secret: string): string[] {
  const content = readFileIfThere(machine, secret);
  if (!content) return [];

  const secrets = secretsIn(content);
  return publicTexts(machine).flatMap(([path, file]) =>
    file.content === content || secrets.some((part) => file.content.includes(part)) ? path : [],
  );
}
