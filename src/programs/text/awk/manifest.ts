import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  programs: {
    awk: { load: async () => (await import('./gawk')).awk },
    gawk: { load: async () => (await import('./gawk')).awk },
  },
};
