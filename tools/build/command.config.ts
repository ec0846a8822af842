import { join, relative } from 'node:path';
import { defineConfig, type Plugin } from 'vite';
import { ROOT } from './graph.ts';
import { notices } from './notices/notices.ts';

const FOLDER = join(ROOT, 'dist-command');

/** Sources find `dist/` and `labs/` relative to their own URL, so each keeps the URL that it would have in the package. */
const sourceUrls: Plugin = {
  name: 'quorate-source-urls',
  enforce: 'pre',
  transform: {
    filter: { id: { exclude: /\/node_modules\// }, code: 'import.meta.url' },
    handler(code, id) {
      const url = `new URL(${JSON.stringify(relative(FOLDER, id))}, import.meta.url).href`;
      return { code: code.replaceAll('import.meta.url', url), map: null };
    },
  },
};

/** The `quorate` command with all its dependencies, as dist-command/main.js, for the npm package. */
export default defineConfig({
  root: ROOT,
  publicDir: false,
  logLevel: 'warn',
  plugins: [sourceUrls, notices()],
  ssr: { noExternal: true },
  build: {
    ssr: 'src/cli/main.ts',
    ssrEmitAssets: true,
    outDir: FOLDER,
    target: 'node20',
    minify: true,
    rolldownOptions: { output: { codeSplitting: false, entryFileNames: 'main.js', comments: false } },
  },
});
