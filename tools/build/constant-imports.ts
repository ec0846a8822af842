import { join } from 'node:path';
import { normalizePath } from 'vite';
import type { Plugin } from 'vitest/config';
import { ROOT } from './graph.ts';

const SOURCES = normalizePath(join(ROOT, 'src/'));
/** Tests replace some modules of the pages by mocks that have only the exports in use. */
const UNCHANGED = /^pages\/|\.test\.tsx?$/;
/** As the compiler prints it: on one line, with double quotes. */
const NAMED_IMPORT = /^import \{([\w$, ]*)\} from ("\.[^"]*");$/gm;

/**
 * Vitest turns every use of an import into a call of a getter. This plugin reads each import into a constant instead, as in a
 * bundle. No module is part of an import cycle, so its exports are final when another reads them.
 */
export function constantImports(): Plugin {
  return {
    name: 'quorate-constant-imports',
    enforce: 'post',
    transform: {
      filter: { id: /\.tsx?$/ },
      handler(code, id) {
        if (!id.startsWith(SOURCES)) return;
        if (/^export let /m.test(code))
          this.error('tests would not see an exported variable change: export a function');
        if (UNCHANGED.test(id.slice(SOURCES.length))) return;
        // Lines keep their numbers, so the source map still holds.
        return { code: code.replace(NAMED_IMPORT, asConstants), map: null };
      },
    },
  };
}

function asConstants(_line: string, names: string, specifier: string, position: number): string {
  const module = `__module${position}`;
  return `import * as ${module} from ${specifier}; const {${names.replaceAll(' as ', ': ')}} = ${module};`;
}
