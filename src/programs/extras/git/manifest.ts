import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { git: { load: async () => (await import('./git')).git } },
};
