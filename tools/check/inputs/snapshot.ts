import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { listFiles, listFolder } from '../../folders';

/** What git, npm, the builds and the tests write at the top of a checkout. */
const OUTPUT = /^(\.git|node_modules|dist(-\w+)?|coverage|test-results|playwright-report|quorate\.zip)(\/|$)/;

export const isOutput = (path: string): boolean => OUTPUT.test(path);

export const digestOf = (content: string | Uint8Array): string => createHash('sha1').update(content).digest('hex');

/** A run takes a snapshot after each check, and reads again only the files that were written meanwhile. */
const digests = new Map<string, string>();

function digestOfFile(path: string): string {
  const stats = statSync(path, { bigint: true, throwIfNoEntry: false });
  if (!stats?.isFile()) return '';

  const version = `${path} ${stats.size} ${stats.ctimeNs}`;
  const digest = digests.get(version) ?? digestOf(readFileSync(path));
  digests.set(version, digest);
  return digest;
}

/** The contents of a folder's files at one moment. It needs no git, so that a downloaded copy can be tested too. */
export class Snapshot {
  readonly #files = new Map<string, string>();
  readonly #folders = new Map<string, Set<string>>();

  constructor(root: string) {
    for (const name of listFolder(root).filter((each) => !isOutput(each))) {
      const isFolder = statSync(join(root, name), { throwIfNoEntry: false })?.isDirectory();
      const paths = isFolder ? listFiles(join(root, name)).map((path) => `${name}/${path}`) : [name];

      for (const path of paths) {
        this.#files.set(path, digestOfFile(join(root, path)));
        this.#list(path);
      }
    }
  }

  #list(path: string): void {
    const folder = posix.dirname(path);
    const entries = this.#folders.get(folder);

    this.#folders.set(folder, (entries ?? new Set<string>()).add(path));
    if (!entries && folder !== '.') this.#list(folder);
  }

  /** A digest of the chosen files' names and contents. */
  ofFiles(isChosen: (path: string) => boolean): string {
    return digestOf([...this.#files].filter(([path]) => isChosen(path)).join('\n'));
  }

  /** Stands for a file's content or the names in a folder. `PATH/` stands for all that is below it, and `PATH?` for whether it exists. */
  ofPath(path: string): string {
    if (path.endsWith('?')) return String(this.ofPath(path.slice(0, -1)) !== '');
    if (path.endsWith('/')) return this.ofFiles((each) => each.startsWith(path));

    return this.#files.get(path) ?? [...(this.#folders.get(path) ?? [])].join();
  }
}
