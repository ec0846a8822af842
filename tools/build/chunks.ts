import { resolve } from 'node:path';
import type { Rolldown } from 'vite';

/** A file, and the first module of what it holds, in `src`. */
type Piece = readonly [name: string, first: string];

/**
 * Puts what the first module of each piece imports statically, and no earlier piece has, into one file. Left alone, whatever lazy
 * code shares with it is split off: small files that compress badly and stand in a queue, since browsers open six
 * connections to a server.
 */
export function pieces(...wanted: readonly Piece[]): Rolldown.CodeSplittingGroup {
  let found: Map<string, string> | null = null;
  return {
    name: (id, bundle) => {
      found ??= assign(wanted, bundle);
      return found.get(id) ?? null;
    },
    includeDependenciesRecursively: false,
  };
}

function assign(wanted: readonly Piece[], bundle: Rolldown.ChunkingContext): Map<string, string> {
  const found = new Map<string, string>();
  for (const [name, first] of wanted) {
    const add = (id: string) => {
      if (found.has(id)) return;
      found.set(id, name);
      bundle.getModuleInfo(id)?.importedIds.forEach(add);
    };
    add(resolve(import.meta.dirname, '../../src', first));
  }
  return found;
}
