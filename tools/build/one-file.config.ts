import { readdirSync, readFileSync, renameSync } from 'node:fs';
import { join, resolve } from 'node:path';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { viteSingleFile } from 'vite-plugin-singlefile';
import { labs } from './labs.ts';
import { startWorlds } from './worlds.ts';

const root = resolve(import.meta.dirname, '../..');
const FOLDER = 'dist-file';

/** What the page asks other files for otherwise. */
const inside: Plugin = {
  name: 'quorate-inside',
  enforce: 'pre',
  resolveId(id, importer) {
    if (importer && resolve(importer, '..', id) === join(root, 'src/pages/shared/state/worker'))
      return join(root, 'src/pages/shared/state/worker-inside.ts');
    // Five megabytes of Hangul for headings: the system's own face does.
    return id.endsWith('/styles/interface-font') ? '\0nothing' : undefined;
  },
  load: (id) => (id === '\0nothing' ? '' : undefined),
  transformIndexHtml: (html) => {
    const icon = readFileSync(join(root, 'public/favicon.svg')).toString('base64');
    return html
      .replace(/<link rel="manifest"[^>]*>\s*/, '')
      .replace(/href="[^"]*favicon\.svg"/, `href="data:image/svg+xml;base64,${icon}"`);
  },
  closeBundle() {
    const outside = readdirSync(join(root, FOLDER)).filter((name) => name !== 'index.html');
    if (outside.length > 0) throw new Error(`not inside the page: ${outside.join(', ')}`);
    renameSync(join(root, FOLDER, 'index.html'), join(root, FOLDER, 'quorate.html'));
  },
};

/** `npm run build:file`: the whole page as dist-file/quorate.html, which opens from a disk or a stick. */
export default defineConfig({
  root,
  base: './',
  publicDir: false,
  plugins: [inside, react(), labs(), viteSingleFile()],
  worker: {
    // Browsers take no modules from a page without a server.
    format: 'iife',
    plugins: () => [labs(), startWorlds({ inline: true })],
    rolldownOptions: { output: { codeSplitting: false } },
  },
  build: { target: 'es2023', outDir: FOLDER, emptyOutDir: true, rolldownOptions: { output: { codeSplitting: false } } },
});
