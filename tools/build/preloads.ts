import type { Plugin, Rolldown } from 'vite';
import { ChunkGraph } from './graph.ts';
import type { WorkerBundle } from './workers.ts';

/** What comes behind the first prompt. */
const PAGE = 'src/pages/student/main.tsx';
/** The page's words: a visitor reads one language, which index.html has found out. */
const LANGUAGES = ['ko', 'en'];
/** The terminal's face: measured with anything else, its cells would have to be measured and painted twice. */
const FONT = /mono-latin-regular[^/]*\.woff2$/;

/**
 * Starts the engine in index.html, and names there what the boot module is going to ask for anyway, so that all is on
 * its way at once. Addresses are relative: the page may live at any sub-path.
 */
export function preloads(workers: () => Promise<WorkerBundle>): Plugin {
  return {
    name: 'quorate-preloads',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      // Behind a style sheet a script would wait for it.
      handler: async (html, { bundle, path }) =>
        bundle && path === '/index.html'
          ? html.replace('<script type="module"', `${beginning(bundle, await workers())}\n    $&`)
          : html,
    },
  };
}

/**
 * A worker's thread is made by the page's own, which is busy as soon as the page's modules have come: the engine is started before them.
 * What comes behind the first prompt is asked for when the engine has been loaded, so that it takes nothing from it.
 */
function beginning(bundle: Rolldown.OutputBundle, workers: WorkerBundle): string {
  const graph = new ChunkGraph(Object.values(bundle));
  const first = graph.reach([graph.chunkOf('src/pages/student/boot.ts')]);
  const page = graph.reach([graph.chunkOf(PAGE)]).filter((chunk) => !first.includes(chunk));
  const words = LANGUAGES.map((language) => [language, graph.chunkOf(`src/pages/messages/${language}.ts`).fileName]);
  const worker = workers.entry('worker').fileName;
  const fonts = Object.keys(bundle).filter((name) => FONT.test(name));
  const names = page.map(({ fileName }) => fileName);
  return `<script>
      window.quorateWorker = new Worker('./${worker}', { type: 'module', name: 'quorate' });
      {
        const preload = (name) => {
          const link = document.createElement('link');
          Object.assign(link, { rel: 'modulepreload', crossOrigin: '', href: './' + name });
          document.head.append(link);
        };
        preload(${JSON.stringify(Object.fromEntries(words))}[document.documentElement.lang]);
        window.quorateWorker.addEventListener('message', () => ${JSON.stringify(names)}.forEach(preload), { once: true });
      }
    </script>
    ${fonts.map((name) => `<link rel="preload" as="font" type="font/woff2" crossorigin href="./${name}">`).join('')}`;
}
