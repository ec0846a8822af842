import { type Manifest, together } from '../../kit/family';

/** What makes files from elsewhere readable. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...together('dos2unix unix2dos', () => import('./line-ends')),
    ...together('iconv', () => import('./iconv')),
    ...together('xmllint', () => import('./xmllint')),
  },
};
