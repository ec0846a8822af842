import { lazyGroup, type Manifest } from '../../kit/family';

/** Python as far as students and administrators use it: `-c`, small scripts, json.tool, http.server. */
export const manifest: Manifest = {
  programs: lazyGroup('python3', async () => await import('./python3')),
};
