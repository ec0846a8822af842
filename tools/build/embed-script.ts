import { build, type Plugin, type Rolldown } from 'vite';
import { ROOT } from './graph.ts';

const FILE = 'embed.js';

/** Adds the script that defines `<quorate-cluster>` to the site. Other people's pages name it, so its name has no hash. */
export function embedScript(): Plugin {
  return {
    name: 'quorate-embed-script',
    configureServer({ middlewares }) {
      middlewares.use(`/${FILE}`, (_request, response, next) => {
        bundleElement().then((code) => response.setHeader('content-type', 'text/javascript').end(code), next);
      });
    },
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: FILE, source: await bundleElement() });
    },
  };
}

/** A classic script, because a module loads from another origin only with CORS headers. */
async function bundleElement(): Promise<string> {
  const [{ output }] = (await build({
    root: ROOT,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      target: 'es2025',
      write: false,
      lib: { entry: 'src/pages/embed/element/main.ts', formats: ['iife'], name: 'quorateEmbed' },
    },
  })) as [Rolldown.RolldownOutput];

  // Unless its server names a charset, a classic script is read in that of the page, which may not be UTF-8.
  return output[0].code.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
