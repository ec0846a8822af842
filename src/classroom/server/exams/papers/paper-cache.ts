import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { recover } from '../../../../kernel/expected-errors';
import type { LabFiles } from '../../../../lab/format/files';
import { replaceFile } from '../../replace-file';

const EXTENSION = '.paper';

/**
 * Drawn papers by name. They are large, and can be drawn again, so they are kept in a folder instead of the class file. Without a
 * folder, or if the disk is full, they stay in memory.
 */
export class PaperCache {
  readonly #folder: string | undefined;
  /** Null for a paper that is in the folder. */
  readonly #papers = new Map<string, LabFiles | null>();

  constructor(folder?: string) {
    this.#folder = folder;
    for (const file of this.#inFolder((path) => readdirSync(path)) ?? [])
      if (file.endsWith(EXTENSION)) this.#papers.set(file.slice(0, -EXTENSION.length), null);
  }

  has(name: string): boolean {
    return this.#papers.has(name);
  }

  /** A file that has been deleted, or cut short by a crash, is forgotten. */
  get(name: string): LabFiles | undefined {
    const kept = this.#papers.get(name);
    if (kept !== null) return kept;

    const text = this.#inFolder((folder) => readFileSync(join(folder, name + EXTENSION), 'utf8'));
    const files = recover(SyntaxError, undefined, () => JSON.parse(text ?? ''));
    if (!files) this.#papers.delete(name);
    return files;
  }

  set(name: string, files: LabFiles): void {
    this.#papers.set(name, files);
    this.#inFolder((folder) => {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      replaceFile(join(folder, name + EXTENSION), JSON.stringify(files));
      this.#papers.set(name, null);
    });
  }

  keepOnly(names: ReadonlySet<string>): void {
    for (const name of this.#papers.keys()) {
      if (names.has(name)) continue;

      this.#papers.delete(name);
      this.#inFolder((folder) => rmSync(join(folder, name + EXTENSION)));
    }
  }

  #inFolder<Result>(access: (folder: string) => Result): Result | undefined {
    try {
      return this.#folder === undefined ? undefined : access(this.#folder);
    } catch (error) {
      if (error instanceof Error && 'syscall' in error) return undefined;
      throw error;
    }
  }
}
