import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { readText } from './content-files.mjs';
import { ROOT } from './graph.ts';

export const LIBRARY_ENTRY = join(ROOT, 'src/library/index.ts');

/** Their builds for Node import its modules. Those for browsers run anywhere. */
const PORTABLE_BUILDS = [
  { find: /^yaml$/, replacement: join(ROOT, 'node_modules/yaml/browser/index.js') },
  { find: /^fflate$/, replacement: 'fflate/browser' },
  {
    find: /^@exodus\/bytes\/((?:utf8|utf16|single-byte|multi-byte)\.js)$/,
    replacement: join(ROOT, 'node_modules/@exodus/bytes/$1'),
  },
];

/** For any `require` that is left, the bundler would import node:module in a chunk that the library shares. */
const withoutRequire = (code: string) =>
  code.replace(/\brequire\(["']([\w:/]+)["']\)/g, (call, name) =>
    isBuiltin(name) ? `globalThis.process?.getBuiltinModule?.("${name}")` : call,
  );

/** Keeps the library's chunks fit for browsers, and adds its types and its entry for CommonJS. */
export const library: Plugin = {
  name: 'quorate-library',
  config: () => ({ resolve: { alias: PORTABLE_BUILDS } }),
  transform: {
    filter: { id: /\/node_modules\//, code: 'require(' },
    handler: (code) => ({ code: withoutRequire(code), map: null }),
  },
  generateBundle(_options, bundle) {
    const emit = (fileName: string, source: string) => this.emitFile({ type: 'asset', fileName, source });
    const types = readText(join(ROOT, 'src/library/api.ts'));
    emit('library.d.mts', types);
    emit('library.d.cts', types);
    // Every supported Node can require an ES module, so both kinds of callers share one simulator.
    emit('library.cjs', "module.exports = require('./library.mjs');\n");

    // The loop also visits what it adds.
    const reached = new Set(['library.mjs']);
    for (const name of reached) {
      const chunk = bundle[name];
      if (chunk?.type !== 'chunk') continue;

      for (const imported of [...chunk.imports, ...chunk.dynamicImports]) {
        // The list also has imports that the bundler dropped as unused.
        if (isBuiltin(imported) && chunk.code.includes(imported))
          this.error(`the library must run in browsers, but ${name} imports ${imported}`);
        reached.add(imported);
      }
    }
  },
};
