import type { Manifest } from '../../kit/family';

/** pip, for the one thing that the course takes from Python's index. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { pip3: { load: async () => (await import('./pip3')).pip } },
};
