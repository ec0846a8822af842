import type { Manifest } from '../../kit/family';

/** pcs and its daemon. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { pcs: { load: async () => (await import('./load')).loadPcs() } },
  completions: { pcs: { load: async (world) => (await import('./nouns')).loadPcsCompleter(world) } },
  services: [{ packages: ['pcs'], load: () => import('./services') }],
};
