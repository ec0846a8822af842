import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  programs: { sed: { load: async () => (await import('./sed')).sed } },
};
