import type { Source } from './source';

/** What an import leaves out of a file's name. */
const ENDINGS = ['', '.ts', '.tsx', '/index.ts', '/index.tsx'];

/**
 * Files that import each other in a circle, types and lazy imports included, the first one again at the end; empty: there
 * are none. Whoever wants to understand one of them has to read them all. Files that are found by a pattern don't count:
 * whoever looks for them knows none of them.
 */
export function circle(sources: readonly Source[]): string[] {
  const paths = new Set(sources.map(({ path }) => path));
  const unread = new Map(
    sources.map((source) => [
      source.path,
      source
        .imports()
        .flatMap(({ path }) => ENDINGS.map((ending) => path + ending).find((file) => paths.has(file)) ?? []),
    ]),
  );
  const nextOf = (file: string) => unread.get(file)?.find((other) => unread.has(other));
  // A file can be read when all that it imports has been.
  for (let before = 0; before !== unread.size; ) {
    before = unread.size;
    for (const file of unread.keys()) if (nextOf(file) === undefined) unread.delete(file);
  }
  const way: string[] = [];
  for (let [file] = unread.keys(); file !== undefined; file = nextOf(file)) {
    const first = way.indexOf(file);
    way.push(file);
    if (first >= 0) return way.slice(first);
  }
  return [];
}
