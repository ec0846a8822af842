import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, type Plugin } from 'vite';
import { commandChunks } from './command-chunks.mjs';
import { contentFiles } from './content-files.mjs';
import { ROOT, sourcePath } from './graph.ts';
import { LIBRARY_ENTRY, library } from './library.ts';
import { notices } from './notices/notices.ts';

const ENTRY = join(ROOT, 'src/cli/main.ts');
const FOLDER = join(ROOT, 'dist-command');

/** Sources find `dist/` and `labs/` relative to their own URL, so each keeps the URL that it would have in the package. */
const sourceUrls: Plugin = {
  name: 'quorate-source-urls',
  enforce: 'pre',
  transform: {
    filter: { id: { exclude: /\/node_modules\// }, code: 'import.meta.url' },
    handler(code, id) {
      const url = `new URL(${JSON.stringify(`../${sourcePath(id)}`)}, import.meta.url).href`;
      return { code: code.replaceAll('import.meta.url', url), map: null };
    },
  },
};

/** The site in the same package has SQLite's binary already, and it is half a megabyte. The site must be built first. */
const sharedSqlite: Plugin = {
  name: 'quorate-shared-sqlite',
  enforce: 'pre',
  resolveId: {
    filter: { id: /sqlite3\.wasm\?/ },
    handler() {
      const assets = join(ROOT, 'dist/assets');
      const chunk = readdirSync(assets).find(
        (name) =>
          name.startsWith('sqlite3-') && readFileSync(join(assets, name), 'utf8').includes('data:application/wasm'),
      );
      if (!chunk) throw new Error('the site has no chunk with SQLite');
      return { id: `../dist/assets/${chunk}`, external: true };
    },
  },
};

/** The site also has the released revisions of the labs, as the only export of a chunk. */
const sharedRevisions: Plugin = {
  name: 'quorate-shared-revisions',
  enforce: 'pre',
  resolveId: { filter: { id: /dist\/assets\/revision-files/ }, handler: (id) => ({ id, external: true }) },
  load: {
    filter: { id: /lab\/format\/revision-files\.ts$/ },
    handler() {
      const chunk = readdirSync(join(ROOT, 'dist/assets')).find((name) => name.startsWith('revision-files-'));
      if (!chunk) throw new Error('the site has no chunk with the revisions');

      return `import * as chunk from '../dist/assets/${chunk}'; export const [revisionFiles] = Object.values(chunk);`;
    },
  },
};

/** The `quorate` command and the library with all their dependencies, in dist-command/, for the npm package. */
export default defineConfig({
  root: ROOT,
  publicDir: false,
  logLevel: 'warn',
  plugins: [sourceUrls, sharedSqlite, sharedRevisions, library, contentFiles(), notices()],
  ssr: { noExternal: true },
  build: {
    ssr: true,
    ssrEmitAssets: true,
    outDir: FOLDER,
    target: 'node26',
    minify: true,
    rolldownOptions: {
      input: { main: ENTRY, library: LIBRARY_ENTRY },
      checks: { ineffectiveDynamicImport: false, ineffectiveChunkOptimization: false, bundlerTimings: false },
      output: { ...commandChunks(ENTRY, LIBRARY_ENTRY), entryFileNames: '[name].mjs', comments: false },
    },
  },
});
