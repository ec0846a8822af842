import { type Manifest, together } from '../../kit/family';

/** Editors that draw on the terminal. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...together('vi vim', async () => ({ vi: (await import('./vi/vi')).vi, vim: (await import('./vi/vi')).vi })),
    ...together('nano', async () => await import('./nano/nano')),
  },
};
