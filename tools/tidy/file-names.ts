import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles, listFolder } from '../folders';

/** Windows allows 260 characters by default, and the path of the checkout needs its share. */
const PATH_LENGTH_MAX = 120;
/** Windows refuses some other characters and drops a final dot. macOS may decompose letters outside ASCII. */
const PORTABLE_NAME = /^[\w.@+-]*[\w@+-]$/;
const DEVICE_NAME = /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;
/** Nothing imports these files, so their extensions tell them apart. */
const TEST_DATA = /^test\/(cases|recordings|released)\/[^/]+\//;
const FOLDERS = ['.github', 'bench', 'bin', 'content', 'docs', 'e2e', 'labs', 'public', 'src', 'test', 'tools'];

/** Checks that the project in `root` can be checked out and built on Linux, macOS and Windows. */
export function fileNameProblems(root: string): string[] {
  const files = listFolder(root).flatMap((name) => {
    if (FOLDERS.includes(name)) return listFiles(join(root, name)).map((path) => `${name}/${path}`);
    return lstatSync(join(root, name)).isFile() ? name : [];
  });
  const links = files.filter((path) => lstatSync(join(root, path)).isSymbolicLink());
  return [...pathProblems(files), ...links.map((path) => `${path} is a symbolic link, which not every drive can hold`)];
}

export const pathProblems = (files: readonly string[]): string[] => [...files.flatMap(nameProblems), ...clashes(files)];

function nameProblems(path: string): string[] {
  if (path.length > PATH_LENGTH_MAX) return [`${path} is longer than ${PATH_LENGTH_MAX} characters`];
  return path.split('/').flatMap((name) => {
    if (DEVICE_NAME.test(name)) return `${path}: Windows reserves the name "${name}"`;
    return PORTABLE_NAME.test(name)
      ? []
      : `${path}: "${name}" must consist of A-Z a-z 0-9 . _ @ + - and not end in a dot`;
  });
}

/** Imports leave out extensions, so where case is ignored, `./Lanes` finds lanes.ts before Lanes.tsx. */
function clashes(files: readonly string[]): string[] {
  const folders = new Set(files.flatMap((path) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index))));
  const stems = files.map((path) => ({
    path,
    stem: TEST_DATA.test(path) ? path : path.replace(/(?<=[^/])\.[^./]+$/, ''),
  }));
  // A file beside a folder of exactly its name is found first on every system.
  for (const { stem } of stems) folders.delete(stem);
  const seen = new Map<string, string>();
  return [...stems, ...[...folders].map((stem) => ({ path: `${stem}/`, stem }))].flatMap(({ path, stem }) => {
    const other = seen.get(stem.toLowerCase());
    seen.set(stem.toLowerCase(), path);
    return other ? `${other} and ${path} differ only in case or extension: rename one` : [];
  });
}
