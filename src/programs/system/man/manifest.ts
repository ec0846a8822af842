import { lazyGroup, type Manifest } from '../../kit/family';

/** man and short pages of the project's own. */
export const manifest: Manifest = {
  programs: lazyGroup('apropos man whatis', async () => (await import('./programs')).programs),
};
