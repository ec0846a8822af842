/** Makes the code that Vite bundles or tests keep its start worlds on disk. `QUORATE_WORLD_CACHE=off` turns that off. */
export function worldCache() {
  process.env.QUORATE_LOADED_AT = String(performance.timeOrigin);
  return {
    name: 'quorate-world-cache',
    enforce: 'pre',
    transform: {
      filter: { id: /\/src\/lab\/worlds\/store\.ts$/ },
      handler: (code) => ({
        code: `${code}import { store as onDisk } from '../../../tools/world-cache/install';\nsetWorldStore(onDisk);\n`,
        map: null,
      }),
    },
  };
}
