import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { pieces } from './tools/build/chunks.ts';
import { labs } from './tools/build/labs.ts';
import { offline } from './tools/build/offline.ts';
import { preloads } from './tools/build/preloads.ts';
import { startWorlds } from './tools/build/worlds.ts';
import { classPages } from './tools/vite-class.ts';
import { studio } from './tools/vite-studio.ts';

/** Rooms load each other lazily wherever the first prompt would wait; that others have them already is no mistake. */
const checks = { ineffectiveDynamicImport: false, bundlerTimings: false };

export default defineConfig({
  // Relative, so that the built page works at any sub-path of any web server.
  base: './',
  // In the development server the worker's modules go through the page's plugins.
  plugins: [react(), labs(), preloads(), offline(), classPages(), studio(), { ...startWorlds(), apply: 'serve' }],
  worker: {
    format: 'es',
    plugins: () => [labs(), startWorlds()],
    rolldownOptions: {
      checks,
      output: { codeSplitting: { groups: [pieces(['worker', 'engine/worker.ts'], ['engine', 'engine/serve.ts'])] } },
    },
  },
  build: {
    target: 'es2023',
    manifest: true,
    chunkSizeWarningLimit: 700,
    assetsInlineLimit: 2048,
    rolldownOptions: {
      checks,
      output: {
        codeSplitting: { groups: [pieces(['terminal', 'pages/student/boot.ts'], ['page', 'pages/student/main.tsx'])] },
      },
    },
  },
  // Found late, these would make the development server reload the page.
  optimizeDeps: { include: ['fflate', 'idb', 'mutative', 'unbash'] },
  server: { port: 5173, strictPort: false },
  // Static files for whoever asks, by whichever name a classroom has for this computer.
  preview: { port: 4173, allowedHosts: true },
});
