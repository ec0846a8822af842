import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { StaticFiles } from '../../src/cli/static-files.ts';

/** Makes `vite preview`, and with it `npm start` and the browser tests, answer as `quorate serve` does. */
export function preview(): Plugin {
  return {
    name: 'quorate-preview',
    configurePreviewServer({ config, middlewares }) {
      const files = new StaticFiles(resolve(config.root, config.build.outDir));
      middlewares.use((request, response) => void files.respond(request, response));
    },
  };
}
