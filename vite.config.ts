import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { chunkGroups, type Group } from './tools/build/chunks.ts';
import { compileHints } from './tools/build/compile-hints.ts';
import { contentFiles } from './tools/build/content-files.mjs';
import { retriedDownloads } from './tools/build/downloads.ts';
import { embedScript } from './tools/build/embed-script.ts';
import { labs } from './tools/build/labs.ts';
import { lmsFiles } from './tools/build/lms-files.ts';
import { notices } from './tools/build/notices/notices.ts';
import { offline } from './tools/build/offline.ts';
import { preloads } from './tools/build/preloads.ts';
import { preview } from './tools/build/preview.ts';
import { progress } from './tools/build/progress.ts';
import { CHECKS, sharedWorkers } from './tools/build/workers.ts';
import { startWorlds, worldFiles } from './tools/build/worlds.ts';

const STUDIO = process.env.WITHOUT_STUDIO ? [] : ['studio.html'];

/** The last two use nearly the same parts of the student's page, whose first download grows with each further split. */
const PAGES = [['index.html'], ['class.html'], ['lms.html'], ['embed.html', ...STUDIO]];

const PAGE = ['src/pages/student/main.ts'];
const ARTICLE = ['src/pages/student/article/text-first.ts'];
const NEXT_STEP = ['src/pages/student/next/StepCard.tsx'];
const RESULT = ['src/pages/student/result/Result.tsx', 'src/pages/student/finale/DowntimeCounter.tsx'];

const PAGE_GROUPS: readonly Group[] = [
  ['launch', ['src/pages/student/boot.ts']],
  // A linked chapter is shown with this part of the page alone.
  ['frame', PAGE, ARTICLE],
  ['page', PAGE],
  // Or the next step would wait for a chapter's Markdown parser and figures.
  ['course', ARTICLE, NEXT_STEP],
  ['article', ARTICLE],
  ['panels', ['src/pages/student/dock/later-panels.ts']],
  // Without groups, the end of a lab arrives in fifty small files.
  ['progress', NEXT_STEP, RESULT],
  ['next-step', NEXT_STEP],
  ['result', RESULT],
];

/** Apart from the page's own code, so that the three are compiled side by side and run in shorter tasks. */
const LIBRARY_GROUPS = [
  { name: 'xterm', test: /@xterm[\\/]xterm[\\/].*js$/, includeDependenciesRecursively: false },
  { name: 'flexlayout', test: /flexlayout-react[\\/].*js$/, includeDependenciesRecursively: false },
];

const workers = sharedWorkers();

export default defineConfig({
  // Relative, so that the built page works at any sub-path of any web server.
  base: './',
  plugins: [
    worldFiles(),
    workers.plugin,
    react(),
    labs(),
    contentFiles(),
    compileHints(/^(launch\d*|frame\d*|page\d*|course\d+|article\d+|FigureLanes|Bars|xterm|flexlayout)$/),
    retriedDownloads(),
    notices(async () => (await workers.bundle()).graph.chunks.flatMap(({ moduleIds }) => moduleIds)),
    preloads(workers.bundle),
    offline(workers.bundle),
    lmsFiles(workers.bundle),
    progress(workers.bundle),
    embedScript(),
    preview(),
    // The development server passes the workers' modules through the pages' plugins.
    { ...startWorlds(), apply: 'serve' },
  ],
  worker: { format: 'es' },
  build: {
    target: 'es2025',
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    // Monaco, which only the studio loads.
    chunkSizeWarningLimit: 4000,
    assetsInlineLimit: 2048,
    rolldownOptions: {
      input: PAGES.flat(),
      checks: CHECKS,
      output: { codeSplitting: { groups: [...LIBRARY_GROUPS, chunkGroups(PAGE_GROUPS, PAGES)] } },
    },
  },
  // Found late, these would make the development server reload the page.
  optimizeDeps: {
    include: ['@exodus/bytes/encoding-browser.js', 'fast-equals', 'fastest-levenshtein', 'fflate', 'idb', 'unbash'],
  },
  server: { port: 5173, strictPort: false },
  // Static files for whoever asks, by whichever name a classroom has for this computer.
  preview: { port: 4173, allowedHosts: true },
});
