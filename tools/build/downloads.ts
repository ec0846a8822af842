import { posix } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { IMPORT_FUNCTION, TRAILER } from '../../src/engine/downloads/chunk-format.ts';

const LOADER = '/src/engine/downloads/chunk-loader.ts';

/** The loader cannot help the script that contains it. No work exists yet at that point, so the page reloads itself. */
const STARTUP_RETRY = `{
  const retry = ({ target }) => {
    if (target.type !== 'module' && target.rel !== 'stylesheet') return;
    removeEventListener('error', retry, true);
    const note = Object.assign(document.createElement('p'), { role: 'alert', className: 'download-banner' });
    note.textContent = 'The network is down. Retrying… · 네트워크가 끊겼습니다. 다시 시도하고 있습니다…';
    (document.body ?? document.documentElement).append(note);
    setInterval(() => fetch(location.href, { cache: 'no-store' }).then(({ ok }) => ok && location.reload(), () => {}), 3000);
  };
  addEventListener('error', retry, true);
  addEventListener('DOMContentLoaded', () => removeEventListener('error', retry, true));
}`;

/**
 * Routes every dynamic import of a chunk through the chunk loader, which retries failed downloads, and ends each chunk
 * with the list of its static imports. Sources keep their plain `import()`, so they also run in Node.
 */
export function retriedDownloads(): Plugin {
  return {
    name: 'quorate-retried-downloads',
    apply: 'build',
    // The chunks are changed after they are named, and browsers cache them by name.
    augmentChunkHash: () => IMPORT_FUNCTION + TRAILER,
    transformIndexHtml: {
      order: 'pre',
      handler: () => [{ tag: 'script', children: STARTUP_RETRY, injectTo: 'head' }],
    },
    generateBundle: {
      // Vite looks for `import()` to add the preloading of dependencies and styles.
      order: 'post',
      handler(_options, bundle) {
        const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
        checkGraph(new Map(chunks.map((chunk) => [chunk.fileName, chunk])));
        for (const chunk of chunks) chunk.code = rewrite(chunk);
      },
    },
  };
}

function rewrite({ fileName, code, imports, dynamicImports }: Rolldown.OutputChunk): string {
  const specifierOf = (file: string) => posix.relative(posix.dirname(fileName), file).replace(/^(?!\.\.\/)/, './');
  const lazy = new Set(dynamicImports.map(specifierOf));
  const routed = code.replace(/\bimport\((["'`])([^"'`]+)\1\)/g, (call, _quote, specifier) =>
    lazy.has(specifier) ? `${IMPORT_FUNCTION}("${specifier}",import.meta.url)` : call,
  );
  // Vite removes chunks that held only styles, together with their import statements.
  const linked = imports.map(specifierOf).filter((specifier) => code.includes(`"${specifier}"`));
  return routed + TRAILER + JSON.stringify(linked);
}

/** The loader copies a chunk after its dependencies, so they must form no cycle. And every entry must install it. */
function checkGraph(chunks: ReadonlyMap<string, Rolldown.OutputChunk>): void {
  const closures = new Map<string, Set<Rolldown.OutputChunk>>();
  const closureOf = (name: string, path: readonly string[]): Set<Rolldown.OutputChunk> => {
    if (path.includes(name)) throw new Error(`chunks import each other: ${[...path, name].join(' > ')}`);
    const chunk = chunks.get(name);
    if (!chunk) return new Set();
    const closure =
      closures.get(name) ?? new Set([chunk, ...chunk.imports.flatMap((each) => [...closureOf(each, [...path, name])])]);
    closures.set(name, closure);
    return closure;
  };
  for (const [name, { isEntry }] of chunks) {
    const closure = [...closureOf(name, [])];
    const needsLoader = isEntry && closure.some(({ dynamicImports }) => dynamicImports.length > 0);
    if (needsLoader && !closure.some(({ moduleIds }) => moduleIds.some((id) => id.endsWith(LOADER))))
      throw new Error(`${name} loads chunks lazily: import page-setup or worker-setup first in its entry module`);
  }
}
