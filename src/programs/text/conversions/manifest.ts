import { lazyGroup, type Manifest } from '../../kit/family';

/** What makes files from elsewhere readable. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...lazyGroup('dos2unix unix2dos', () => import('./line-ends')),
    ...lazyGroup('iconv', () => import('./iconv')),
    ...lazyGroup('xmllint', () => import('./xmllint')),
  },
};
