import { lazyGroup, type Manifest } from '../../kit/family';

/** Editors that draw on the terminal. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...lazyGroup('vi vim', async () => ({ vi: (await import('./vi/vim')).vi, vim: (await import('./vi/vim')).vi })),
    ...lazyGroup('nano', async () => await import('./nano/nano')),
  },
};
