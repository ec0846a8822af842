/** The scripts, log folders, web sites and LUNs that every user can write to. */
import { weakMemoize } from '../../../kernel/memoize';
import { peekInode, realPath } from '../../../machine/files';
import type { Directory, Inode } from '../../../world/file';
import type { Machine } from '../../../world/machine';

const OTHERS_WRITE = 0o002;
const STICKY = 0o1000;
const EXECUTABLE = 0o111;
const GUARDED_FOLDERS = ['/var/log', '/var/www', '/var/lib/tomcat/webapps', '/usr/share/nginx/html'];

const isOpen = ({ mode }: Inode) => (mode & OTHERS_WRITE) !== 0;

const isScript = (inode: Inode) =>
  inode.kind === 'file' && (inode.mode & EXECUTABLE) !== 0 && (inode.content.startsWith('#!') || !!inode.program);

interface Scripts {
  readonly hasAny: boolean;
  /** Relative paths. An empty one is the folder itself, in which anybody can replace a script. */
  readonly writable: readonly string[];
}

/** Cached for each folder, because a command leaves nearly all of them as they were. */
const scriptsBelow = weakMemoize((folder: Directory): Scripts => {
  const entries = Object.entries(folder.entries).map(([name, inode]) => ({ name, ...scriptsAt(inode) }));
  const hasAny = entries.some((entry) => entry.hasAny);
  if (hasAny && isOpen(folder) && (folder.mode & STICKY) === 0) return { hasAny, writable: [''] };

  return { hasAny, writable: entries.flatMap(({ name, writable }) => writable.map((path) => `/${name}${path}`)) };
});

function scriptsAt(inode: Inode): Scripts {
  if (inode.kind === 'directory') return scriptsBelow(inode);

  const hasAny = isScript(inode);
  return { hasAny, writable: hasAny && isOpen(inode) ? [''] : [] };
}

function openFolders(path: string, inode: Inode | undefined): string[] {
  if (inode?.kind !== 'directory') return [];
  if (isOpen(inode)) return [path];

  return Object.entries(inode.entries).flatMap(([name, entry]) => openFolders(`${path}/${name}`, entry));
}

/** A folder's entries lead to what a mount hides, so each mounted volume is searched from its own root. */
function guardedFoldersOf(machine: Machine): string[] {
  const mounted = (machine.mounts ?? []).map(({ target }) => target);
  const isGuarded = (path: string) => GUARDED_FOLDERS.some((folder) => path.startsWith(`${folder}/`));

  return [...GUARDED_FOLDERS, ...mounted.filter(isGuarded)];
}

export const worldWritablePaths = (machine: Machine): string[] => [
  ...new Set(guardedFoldersOf(machine).flatMap((path) => openFolders(path, peekInode(machine, path)))),
  ...scriptsBelow(machine.root).writable.map((path) => path || '/'),
];

/** The files and devices behind backstores, and the folders in which anybody can replace one. */
export function writableLunPaths(machine: Machine): string[] {
  const paths = (machine.lio?.backstores ?? []).flatMap(({ path }) =>
    path && peekInode(machine, path) ? realPath(machine, path) : [],
  );
  const admitsChanges = (path: string) => {
    const inode = peekInode(machine, path);
    return inode && isOpen(inode) && !(inode.kind === 'directory' && inode.mode & STICKY);
  };

  return [...new Set(paths.flatMap((path) => [path, path.replace(/\/[^/]*$/, '') || '/']))].filter(admitsChanges);
}
