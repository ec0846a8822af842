import type { Plugin, Rolldown } from 'vite';
import { ARTICLE_LINK } from '../../src/pages/student/article/link.ts';
import { ChunkGraph, filesOf, sourcePath } from './graph.ts';
import type { WorkerBundle } from './workers.ts';

const LANGUAGES = ['ko', 'en'];
/** The Latin faces of the terminal and the interface. A font that arrives after the first layout causes a second one. */
const FIRST_FONTS = /(mono|sans)-latin-[^/]*\.woff2$/;

const CHAPTER_MODULE = /^content\/course\/(?:chapters|outputs)\/(.+)\.yaml\?data$/;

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

/** The scripts and style sheets that boot.ts is going to import with a module. */
function filesFor(graph: ChunkGraph, module: string): string[] {
  const reached = (from: string) => filesOf(graph.reach([graph.chunkOf(`src/pages/student/${from}`)]));
  const linked = reached('boot.ts');

  return reached(module).filter((file) => /\.(js|css)$/.test(file) && !linked.includes(file));
}

/** A catalog's own chunk may only pass on another's export. */
function messageFiles(graph: ChunkGraph, language: string): string[] {
  const catalog = `src/pages/messages/${language}.ts`;
  const holder = graph.chunks.filter(({ moduleIds }) => moduleIds.some((id) => sourcePath(id) === catalog));

  return filesOf([graph.chunkOf(catalog), ...holder]);
}

/** The text and the recorded outputs of each chapter, by its id. */
function chapterFiles(graph: ChunkGraph): Record<string, string[]> {
  const files: Record<string, string[]> = {};

  for (const { facadeModuleId, fileName } of graph.chunks) {
    const id = facadeModuleId && CHAPTER_MODULE.exec(sourcePath(facadeModuleId))?.[1];
    if (id) files[id] = [...(files[id] ?? []), fileName];
  }

  if (Object.keys(files).length === 0) throw new Error('no chunk contains a chapter');
  return files;
}

/** The main thread creates a worker's thread, so this must happen before it gets busy with the page's modules. */
function tags(bundle: Rolldown.OutputBundle, workers: WorkerBundle): string {
  const graph = new ChunkGraph(Object.values(bundle));
  const messages = LANGUAGES.map((language) => [language, messageFiles(graph, language)]);
  const fonts = Object.keys(bundle).filter((name) => FIRST_FONTS.test(name));
  return `<script>
      {
        const preload = (file) => document.head.append(Object.assign(
          document.createElement('link'),
          file.endsWith('.css') ? { rel: 'preload', as: 'style' } : { rel: 'modulepreload' },
          { crossOrigin: '', href: './' + file },
        ));
        if (${ARTICLE_LINK}.test(location.hash)) {
          ${JSON.stringify(filesFor(graph, 'article/text-first.ts'))}.forEach(preload);
          new Map(${JSON.stringify(Object.entries(chapterFiles(graph)))}).get(location.hash.split(/[=\\/&]/)[1])?.forEach(preload);
        } else {
          window.quorateWorker = new Worker('./${workers.entry('worker').fileName}', { type: 'module', name: 'quorate' });
          window.quorateWorker.onerror = () => delete window.quorateWorker;
          ${JSON.stringify(filesFor(graph, 'main.ts'))}.forEach(preload);
        }
        (${JSON.stringify(Object.fromEntries(messages))})[document.documentElement.lang]?.forEach(preload);
      }
    </script>
    ${fonts.map((name) => `<link rel="preload" as="font" type="font/woff2" crossorigin href="./${name}">`).join('\n    ')}`;
}
