import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  programs: {
    awk: { load: async () => (await import('./awk')).awk },
    gawk: { load: async () => (await import('./awk')).awk },
  },
};
