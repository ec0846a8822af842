import { type Manifest, together } from '../kit/family';

/** What packs files. */
export const manifest: Manifest = {
  programs: together('gunzip gzip tar zcat', async () => (await import('./programs')).programs),
};
