import { type Manifest, together } from '../../kit/family';

/** What packs files. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: together('bzip2 gunzip gzip tar unzip xz zcat zip', async () => (await import('./programs')).programs),
};
