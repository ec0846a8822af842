import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, normalize, relative } from 'node:path';

/** A relative path that is imported for its value. Types have no effect on what runs. */
const IMPORT = /^(?:import|export) type [^;]*;|\b(?:from|import)\s*\(?\s*'(\.[^'?]*)/gm;
const GLOB = /import\.meta\.glob[^(]*\(\s*(\[[^\]]*\]|'[^']*')/g;
const ENDINGS = ['.ts', '', '/index.ts', '.tsx'];

/** The files that some modules import, directly or not. */
export class Sources {
  /** Changes with the content of any of the files, and is the same in every copy of the project. */
  readonly hash: string;
  readonly #texts = new Map<string, string>();
  /** A file that is added to one of these or removed from it may change what a pattern imports. */
  readonly #folders = new Set<string>();

  constructor(root: string, entries: readonly string[]) {
    const paths = new Set(entries.map((entry) => join(root, entry)));
    for (const path of paths) {
      const text = readFileSync(path, 'latin1');
      this.#texts.set(path, text);
      if (/\.tsx?$/.test(path)) for (const other of this.#importsOf(path, text)) paths.add(other);
    }
    const hash = createHash('sha1');
    for (const [path, text] of [...this.#texts].sort(([a], [b]) => (a < b ? -1 : 1)))
      hash.update(`${relative(root, path)}\0${text.length}\0`).update(text, 'latin1');
    this.hash = hash.digest('hex');
  }

  /** Whether any of the files was written, moved or removed at this time or later. */
  isChangedSince(time: number): boolean {
    return [...this.#texts.keys(), ...this.#folders].some(
      (path) => (statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? time) >= time,
    );
  }

  *#importsOf(path: string, text: string): Iterable<string> {
    const folder = dirname(path);
    for (const [, name] of text.matchAll(IMPORT)) {
      const candidates = name === undefined ? [] : ENDINGS.map((ending) => join(folder, name + ending));
      const file = candidates.find((each) => this.#texts.has(each) || isFile(each));
      if (file) yield file;
    }
    for (const [, patterns = ''] of text.matchAll(GLOB))
      for (const [, pattern = ''] of patterns.matchAll(/'(\.[^']*)'/g)) yield* this.#matching(folder, pattern);
  }

  /** Compares only what is before the first wildcard and after the last, so it may find too much but never too little. */
  *#matching(folder: string, pattern: string): Iterable<string> {
    const pieces = normalize(pattern).split(/[*?{}[\]]/);
    const top = join(folder, dirname(`${pieces[0]}*`));
    this.#folders.add(top);
    for (const entry of readdirSync(top, { recursive: true, withFileTypes: true })) {
      const path = join(entry.parentPath, entry.name);
      if (entry.isDirectory()) this.#folders.add(path);
      else if (path.endsWith(pieces.at(-1) ?? '')) yield path;
    }
  }
}

function isFile(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false })?.isFile() ?? false;
  } catch {
    // The path leads through a file.
    return false;
  }
}
