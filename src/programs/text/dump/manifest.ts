import { type Manifest, together } from '../../kit/family';

/** What shows files byte by byte. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: together('hexdump od strings xxd', async () => (await import('./programs')).programs),
};
