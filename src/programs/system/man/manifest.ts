import { lazyGroup, type Manifest } from '../../kit/family';

/** man, apropos and whatis. The pages are in content/man. */
export const manifest: Manifest = {
  programs: lazyGroup('apropos man whatis', async () => (await import('./programs')).programs),
};
