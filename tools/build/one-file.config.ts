import { readdirSync, readFileSync, renameSync } from 'node:fs';
import { join, resolve } from 'node:path';
import react from '@vitejs/plugin-react';
import { defineConfig, normalizePath, type Plugin } from 'vite';
import { viteSingleFile } from 'vite-plugin-singlefile';
import { contentFiles } from './content-files.mjs';
import { ROOT } from './graph.ts';
import { labs } from './labs.ts';
import { noticesText } from './notices/notices.ts';
import { startWorlds } from './worlds.ts';

const FOLDER = 'dist-file';

/** Replaces what the site loads from other files. */
const inlineFiles: Plugin = {
  name: 'quorate-inline-files',
  enforce: 'pre',
  resolveId(id, importer) {
    if (importer && resolve(importer, '..', id) === join(ROOT, 'src/pages/shared/state/worker'))
      return normalizePath(join(ROOT, 'src/pages/shared/state/worker-inside.ts'));
    // The system's font serves for the interface.
    return id.endsWith('/styles/interface-font.generated.css') ? '\0nothing' : undefined;
  },
  load: (id) => (id === '\0nothing' ? '' : undefined),
  transformIndexHtml: (html) => {
    const icon = readFileSync(join(ROOT, 'public/favicon.svg')).toString('base64');
    return html
      .replace(/<link rel="manifest"[^>]*>\s*/, '')
      .replace(/href="[^"]*favicon\.svg"/, `href="data:image/svg+xml;base64,${icon}"`);
  },
  closeBundle() {
    const outside = readdirSync(join(ROOT, FOLDER)).filter((name) => name !== 'index.html');
    if (outside.length > 0) throw new Error(`not inside the page: ${outside.join(', ')}`);
    renameSync(join(ROOT, FOLDER, 'index.html'), join(ROOT, FOLDER, 'quorate.html'));
  },
};

const modules: string[] = [];

/** Runs in the worker's build and in the page's. */
const collectModules = (): Plugin => ({
  name: 'quorate-collect-modules',
  renderChunk: (_code, chunk) => void modules.push(...chunk.moduleIds),
});

/** For src/pages/shared/licenses.ts. */
const embedNotices: Plugin = {
  name: 'quorate-embed-notices',
  transformIndexHtml: {
    order: 'post',
    handler: () => [
      {
        tag: 'script',
        attrs: { type: 'application/json', id: 'notices' },
        children: JSON.stringify(noticesText(modules)).replace(
          /[<$]/g,
          (mark) => `\\u00${mark.charCodeAt(0).toString(16)}`,
        ),
        injectTo: 'body',
      },
    ],
  },
};

/** `npm run build:file`: the student's page as dist-file/quorate.html, which opens without a server. */
export default defineConfig({
  root: ROOT,
  base: './',
  publicDir: false,
  plugins: [inlineFiles, react(), labs(), contentFiles(), collectModules(), embedNotices, viteSingleFile()],
  worker: {
    // Browsers don't load module workers on a file: page.
    format: 'iife',
    plugins: () => [labs(), contentFiles(), startWorlds({ inline: true }), collectModules()],
    rolldownOptions: { output: { codeSplitting: false } },
  },
  build: { target: 'es2025', outDir: FOLDER, emptyOutDir: true, rolldownOptions: { output: { codeSplitting: false } } },
});
