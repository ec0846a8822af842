import { fileURLToPath } from 'node:url';
import { diskStore } from './disk-store';

/** The store that plugin.mjs installs. A test's code was read by vitest's first process, which says when it began. */
export const store = diskStore(
  fileURLToPath(new URL('../..', import.meta.url).href),
  Number(process.env.QUORATE_LOADED_AT ?? performance.timeOrigin),
);
