// `node tools/vite-bundle.mjs FILE OUTPUT`: bundles a TypeScript file of this package for Node.
import { basename, dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { commandChunks } from './build/command-chunks.mjs';
import { contentFiles } from './build/content-files.mjs';
import { worldCache } from './world-cache/plugin.mjs';

const [file = '', output = ''] = process.argv.slice(2);
const folder = dirname(output);
const root = resolve(import.meta.dirname, '..');

/** Sources find files beside them by their own address, wherever the bundle lies. */
const ownAddresses = {
  name: 'quorate-own-addresses',
  enforce: 'pre',
  transform: (code, id) =>
    code.includes('import.meta.url') && !id.includes('/node_modules/')
      ? { code: code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href)), map: null }
      : undefined,
};

await build({
  root,
  configFile: false,
  logLevel: 'warn',
  publicDir: false,
  plugins: [ownAddresses, worldCache(), contentFiles()],
  // Node takes longer to load the libraries' hundreds of files than the whole simulator.
  ssr: { noExternal: ['yaml', 'zod', /^@bufbuild\//, /^@noble\//, 'unbash', 'diff', 'fflate', 'pako', /^@replit\//] },
  build: {
    ssr: resolve(root, file),
    outDir: folder,
    emptyOutDir: false,
    target: 'node26',
    minify: false,
    sourcemap: true,
    rolldownOptions: {
      checks: { ineffectiveDynamicImport: false, ineffectiveChunkOptimization: false, bundlerTimings: false },
      output: {
        // The other packages are imported by their URLs, because the bundle may lie outside the checkout.
        paths: (id) => import.meta.resolve(id),
        ...commandChunks(resolve(root, file)),
        entryFileNames: basename(output),
        sourcemapExcludeSources: true,
      },
    },
  },
});
