import type { Plugin } from 'vite';

/** It counts only at the very start of a file. Other browsers than Chromium ignore it. */
const HINT = '//# allFunctionsCalledOnLoad\n';

/**
 * Has the browser compile the named chunks on another thread while they download. By default it compiles each function on
 * the main thread at its first call, which takes a quarter of the time to the first screen.
 */
export function compileHints(names: RegExp): Plugin {
  return {
    name: 'quorate-compile-hints',
    apply: 'build',
    augmentChunkHash: ({ name }) => (names.test(name) ? HINT : undefined),
    generateBundle: {
      // Vite puts its table of preloads at the start of a chunk.
      order: 'post',
      handler(_options, bundle) {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk' && names.test(file.name)) file.code = HINT + file.code;
      },
    },
  };
}
