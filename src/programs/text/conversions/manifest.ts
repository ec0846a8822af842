import { lazyGroup, type Manifest } from '../../kit/family';

/** Converters between encodings, character sets and line endings, and xmllint. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...lazyGroup('base32 base64 dos2unix unix2dos', async () => (await import('./programs')).programs),
    ...lazyGroup('iconv', () => import('./iconv')),
    ...lazyGroup('xmllint', () => import('./xmllint')),
  },
};
