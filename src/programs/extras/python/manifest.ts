import { type Manifest, together } from '../../kit/family';

/** Python as far as students and administrators use it: `-c`, small scripts, json.tool, http.server. */
export const manifest: Manifest = {
  programs: together('python3', async () => await import('./python')),
};
