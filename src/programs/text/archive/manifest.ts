import { lazyGroup, type Manifest } from '../../kit/family';

/** What packs files. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup('bzip2 gunzip gzip tar unzip xz zcat zip', async () => (await import('./programs')).programs),
};
