import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  programs: { jq: { load: async () => (await import('./jq')).jq } },
};
