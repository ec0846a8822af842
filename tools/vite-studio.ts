import { join, resolve } from 'node:path';
import react from '@vitejs/plugin-react';
import { build, type InlineConfig, type Plugin } from 'vite';
import { labs } from './build/labs.ts';

const root = resolve(import.meta.dirname, '..');
const checks = { ineffectiveDynamicImport: false, bundlerTimings: false };

/** The studio has a worker of its own, and makes the worlds that it needs: neither of the student's is built again. */
const ownEngine: Plugin = {
  name: 'quorate-studio-engine',
  enforce: 'pre',
  resolveId(id, importer) {
    if (id === './worker' && importer?.endsWith('/pages/shared/state/engine.ts'))
      return join(root, 'src/pages/studio/workers.ts');
    return id === 'virtual:start-worlds' ? '\0no-worlds' : undefined;
  },
  load: (id) => (id === '\0no-worlds' ? 'export const prebuilt = () => {};' : undefined),
};

const configuration = (outDir: string): InlineConfig => ({
  root,
  base: './',
  plugins: [ownEngine, react(), labs()],
  worker: { format: 'es', plugins: () => [ownEngine, labs()], rolldownOptions: { checks } },
  build: {
    target: 'es2023',
    outDir,
    assetsDir: 'studio-assets',
    emptyOutDir: false,
    reportCompressedSize: false,
    // Monaco.
    chunkSizeWarningLimit: 4000,
    rolldownOptions: { input: join(root, 'studio.html'), checks },
  },
});

/**
 * Builds studio.html behind the student's page, by itself: so it splits none of that page's chunks, and nothing of it is
 * kept for the time without a network. `WITHOUT_STUDIO=1` leaves it out.
 */
export function studio(): Plugin {
  return {
    name: 'quorate-studio',
    apply: (_config, { command }) => command === 'build' && !process.env.WITHOUT_STUDIO,
    async writeBundle({ dir = 'dist' }) {
      await build({ ...configuration(dir), configFile: false, logLevel: 'warn' });
    },
  };
}

/** `vite build --config tools/vite-studio.ts`: the studio alone. */
export default configuration('dist');
