import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { tmux: { load: async () => (await import('./tmux')).tmux } },
};
