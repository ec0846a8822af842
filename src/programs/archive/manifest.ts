import { type Manifest, together } from '../kit/family';

/** What packs files. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: together('gunzip gzip tar unzip zcat zip', async () => (await import('./programs')).programs),
};
