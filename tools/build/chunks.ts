import { resolve } from 'node:path';
import type { Rolldown } from 'vite';
import { ROOT } from './graph.ts';

/**
 * A chunk's name, and the modules whose static imports it collects, as paths from the project root. With `sharedWith`, only
 * those that these other modules import too.
 */
export type Group = readonly [name: string, roots: readonly string[], sharedWith?: readonly string[]];

/**
 * Puts the static imports of each group's roots into one chunk, unless an earlier group has them. By default the bundler
 * splits off everything that lazy code shares, and the many small files compress badly and queue for six connections.
 *
 * `entries`: a group is split by which of these sets of entries use a module, so that no page loads or runs another page's code.
 */
export function chunkGroups(groups: readonly Group[], entries: readonly string[][] = []): Rolldown.CodeSplittingGroup {
  let names: Map<string, string> | undefined;
  return {
    name: (id, context) => {
      names ??= assignNames(groups, entries, context);
      return names.get(id) ?? null;
    },
    includeDependenciesRecursively: false,
  };
}

function assignNames(groups: readonly Group[], entries: readonly string[][], context: Rolldown.ChunkingContext) {
  const users = entries.map((set) => importedBy(set, context, true));
  const names = new Map<string, string>();
  for (const [name, roots, sharedWith] of groups) {
    const shared = sharedWith && importedBy(sharedWith, context, false);
    for (const id of importedBy(roots, context, false)) {
      if (names.has(id) || shared?.has(id) === false) continue;
      names.set(id, name + users.map((used, index) => (used.has(id) ? index : '')).join(''));
    }
  }
  return names;
}

function importedBy(roots: readonly string[], context: Rolldown.ChunkingContext, lazily: boolean): Set<string> {
  const found = new Set(roots.map((root) => resolve(ROOT, root).replaceAll('\\', '/')));
  for (const id of found) {
    const module = context.getModuleInfo(id);
    if (!module) throw new Error(`${id} is not part of the bundle`);
    for (const next of [...module.importedIds, ...(lazily ? module.dynamicallyImportedIds : [])]) found.add(next);
  }
  return found;
}
