import type { Manifest } from '../../kit/family';

/** pcs and its daemon. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { pcs: { load: async () => (await import('./load')).loadPcs() } },
  completions: { pcs: { load: async () => (await import('./nouns')).loadPcsCompleter() } },
  services: [{ packages: ['pcs'], load: () => import('./services') }],
};
