import type { Plugin, Rolldown } from 'vite';

/** What comes behind the first prompt. */
const PAGE = '/src/pages/student/main.tsx';
/** The page's words: a visitor reads one language, which index.html has found out. */
const LANGUAGES = ['ko', 'en'];
/** The engine's worker, which nothing has to wait for. */
const WORKER = /\/worker-[^/]*\.js$/;
/** The terminal's face: measured with anything else, its cells would have to be measured and painted twice. */
const FONT = /mono-latin-regular[^/]*\.woff2$/;

/**
 * Starts the engine in index.html, and names there what the boot module is going to ask for anyway, so that all is on
 * its way at once. Addresses are relative: the page may live at any sub-path.
 */
export function preloads(): Plugin {
  return {
    name: 'quorate-preloads',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      // Behind a style sheet a script would wait for it.
      handler: (html, { bundle }) =>
        bundle ? html.replace('<script type="module"', `${beginning(bundle)}\n    $&`) : html,
    },
  };
}

/**
 * A worker's thread is made by the page's own, which is busy as soon as the page's modules have come: the engine is started before them.
 * What comes behind the first prompt is asked for when the engine has been loaded, so that it takes nothing from it.
 */
function beginning(bundle: Rolldown.OutputBundle): string {
  const chunks = Object.values(bundle).filter((one) => one.type === 'chunk');
  const byName = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
  const chunkOf = (module: string): Rolldown.OutputChunk => {
    const chunk = chunks.find(({ facadeModuleId }) => facadeModuleId?.endsWith(module));
    if (!chunk) throw new Error(`no chunk is made of ${module}`);
    return chunk;
  };
  const withImports = (chunk: Rolldown.OutputChunk, found = new Set<Rolldown.OutputChunk>()) => {
    if (found.has(chunk)) return found;
    found.add(chunk);
    for (const name of chunk.imports) withImports(byName.get(name) as Rolldown.OutputChunk, found);
    return found;
  };
  const first = withImports(chunkOf('/index.html'));
  const page = [...withImports(chunkOf(PAGE))].filter((chunk) => !first.has(chunk));
  const words = LANGUAGES.map((language) => [language, chunkOf(`/src/pages/messages/${language}.ts`).fileName]);
  const [worker] = Object.keys(bundle).filter((name) => WORKER.test(name));
  if (!worker) throw new Error('the engine has no worker');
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
