import { lazyGroup, type Manifest } from '../../kit/family';

/** What packs files. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    'bzip2 gunzip gzip tar unzip xz zcat zegrep zfgrep zgrep zip zless',
    async () => (await import('./programs')).programs,
  ),
};
