import type { Plugin, Rolldown } from 'vite';
import { ChunkGraph } from './graph.ts';
import type { WorkerBundle } from './workers.ts';

const LANGUAGES = ['ko', 'en'];
/** The Latin faces of the terminal and the interface. A font that arrives after the first layout causes a second one. */
const FIRST_FONTS = /(mono|sans)-latin-[^/]*\.woff2$/;

/** Starts the engine's worker from index.html, and preloads what the page would otherwise discover late. */
export function preloads(workers: () => Promise<WorkerBundle>): Plugin {
  return {
    name: 'quorate-preloads',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      async handler(html, { bundle, path }) {
        if (!bundle || path !== '/index.html') return html;
        // Before the style sheets, which a script would wait for.
        return html.replace('<script type="module"', `${tags(bundle, await workers())}\n    $&`);
      },
    },
  };
}

/** The main thread creates a worker's thread, so this must happen before it gets busy with the page's modules. */
function tags(bundle: Rolldown.OutputBundle, workers: WorkerBundle): string {
  const graph = new ChunkGraph(Object.values(bundle));
  const messages = LANGUAGES.map((language) => [language, graph.chunkOf(`src/pages/messages/${language}.ts`).fileName]);
  const fonts = Object.keys(bundle).filter((name) => FIRST_FONTS.test(name));
  return `<script>
      window.quorateWorker = new Worker('./${workers.entry('worker').fileName}', { type: 'module', name: 'quorate' });
      window.quorateWorker.onerror = () => delete window.quorateWorker;
      document.head.append(Object.assign(document.createElement('link'), {
        rel: 'modulepreload',
        crossOrigin: '',
        href: './' + ${JSON.stringify(Object.fromEntries(messages))}[document.documentElement.lang],
      }));
    </script>
    ${fonts.map((name) => `<link rel="preload" as="font" type="font/woff2" crossorigin href="./${name}">`).join('\n    ')}`;
}
