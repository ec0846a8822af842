import { accessSync, constants, existsSync, lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { listFiles, listFolder } from '../folders';

/** What was found of a Debian package. */
export interface Original {
  readonly name: string;
  readonly files: readonly string[];
  /** False if dpkg lists files that are gone, as manual pages are in container images. */
  readonly isComplete: boolean;
}

/** Translations and change logs are large, and Quorate has no counterpart to them. */
const IRRELEVANT = /\/share\/locale\/|\/share\/man\/(?!man\d)|\/changelog[^/]*$/;

/** The paths of a package that is installed in a root, or unpacked there into a folder of its name. */
function pathsIn(root: string, name: string): string[] {
  const database = join(root, 'var/lib/dpkg/info');
  if (!existsSync(database)) {
    const folder = join(root, name);
    return existsSync(folder) ? listFiles(folder).map((path) => join(folder, path)) : [];
  }

  return listFolder(database)
    .filter((list) => list.replace(/:\w+/, '') === `${name}.list`)
    .flatMap((list) => readFileSync(join(database, list), 'utf8').trim().split('\n'))
    .map((path) => join(root, path));
}

/** Takes a package from the first root that has it. */
export function findOriginal(name: string, roots: readonly string[]): Original {
  for (const root of roots) {
    const paths = pathsIn(root, name).filter((path) => !IRRELEVANT.test(path));
    if (paths.length === 0) continue;
    const kinds = paths.map(kindOf);
    return { name, files: paths.filter((_, at) => kinds[at] === 'file'), isComplete: !kinds.includes('unreadable') };
  }
  return { name, files: [], isComplete: false };
}

function kindOf(path: string): 'file' | 'other' | 'unreadable' {
  try {
    if (!lstatSync(path).isFile()) return 'other';
    accessSync(path, constants.R_OK);
    return 'file';
  } catch (error) {
    if (['ENOENT', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) return 'unreadable';
    throw error;
  }
}

const ROFF_MARKUP = /^\.\w+|\\f(\(..|\[\w*\]|.)|\\\*?\(..|\\\[\w+\]|\\s[-+]?\d/gm;

/** The readable text of any file. A program's help is among its strings, so nothing needs to be run. */
export function textOf(path: string): string {
  const bytes = readFileSync(path);
  const content = (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('latin1');
  if (content.includes('\0')) return content.match(/[\t\n -~]{12,}/g)?.join('\n') ?? '';
  return content.replace(/[\\/]man\d[\\/]/.test(path) ? ROFF_MARKUP : /\\[nt]/g, ' ');
}
