import type { Import } from './source';

/** Suffixes that an import specifier may omit. */
const ENDINGS = ['', '.ts', '.tsx', '/index.ts', '/index.tsx'];

/**
 * Finds one import cycle, counting type-only and dynamic imports but not glob imports. Returns its files with the first
 * one repeated at the end, or an empty array.
 */
export function importCycle(importsByFile: ReadonlyMap<string, readonly Import[]>): string[] {
  const fileOf = ({ path }: Import) =>
    ENDINGS.map((ending) => path + ending).find((file) => importsByFile.has(file)) ?? [];
  const remaining = new Map([...importsByFile].map(([file, imports]) => [file, imports.flatMap(fileOf)]));
  const nextOf = (file: string) => remaining.get(file)?.find((other) => remaining.has(other));
  // Repeatedly remove files whose imports have all been removed. Every remaining file leads into a cycle.
  for (let before = 0; before !== remaining.size;) {
    before = remaining.size;
    for (const file of remaining.keys()) if (nextOf(file) === undefined) remaining.delete(file);
  }
  const trail: string[] = [];
  for (let [file] = remaining.keys(); file !== undefined; file = nextOf(file)) {
    const first = trail.indexOf(file);
    trail.push(file);
    if (first >= 0) return trail.slice(first);
  }
  return [];
}
