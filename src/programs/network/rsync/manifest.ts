import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { rsync: { load: async () => (await import('./rsync')).rsync } },
};
