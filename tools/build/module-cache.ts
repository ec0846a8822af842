import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vitest/config';
import { ROOT } from './graph.ts';

const FOLDER = join(ROOT, 'node_modules/.cache/quorate-modules');
const KEPT_MS = 7 * 24 * 3_600_000;
const RELATIVE_IMPORT = /(?<=(?:from |import[ (])')\.[^']*/g;

/** Lets vitest keep transformed modules between runs, and tells it what else their transformation depends on. */
export function moduleCache(): Plugin {
  return {
    name: 'quorate-module-cache',
    config: () => ({ test: { fsModuleCache: true, fsModuleCachePath: FOLDER } }),
    configureVitest({ project, vitest, defineCacheKeyGenerator: addToKey }) {
      if (project === vitest.projects[0]) removeOldModules();
      addToKey(({ id, sourceCode }) => {
        // vitest itself overlooks a glob that has a type argument.
        if (sourceCode.includes('import.meta.glob')) return false;
        // A transformed import names its file, which changes when NAME.ts becomes NAME/index.ts.
        const names = sourceCode.match(RELATIVE_IMPORT) ?? [];
        return names.map((name) => existsSync(join(dirname(id), `${name}.ts`))).join();
      });
    },
  };
}

function removeOldModules(): void {
  for (const name of existsSync(FOLDER) ? readdirSync(FOLDER) : []) {
    const path = join(FOLDER, name);
    const written = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Date.now() - written > KEPT_MS) rmSync(path, { force: true });
  }
}
