import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { StaticFiles } from '../../src/cli/static-files.ts';
import { completeSite } from './worlds.ts';

/** Makes `vite preview`, and with it `npm start` and the browser tests, answer as `quorate serve` does. */
export function preview(): Plugin {
  return {
    name: 'quorate-preview',
    configurePreviewServer({ config, middlewares }) {
      const folder = resolve(config.root, config.build.outDir);
      const files = new StaticFiles(folder);
      const written = completeSite(folder);
      middlewares.use(async (request, response) => {
        await written(request.url ?? '');
        await files.respond(request, response);
      });
    },
  };
}
