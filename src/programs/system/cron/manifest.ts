import type { Manifest } from '../../kit/family';

/** Commands at set times. The daemon itself is there from the first boot on: see `boot.ts`. */
export const manifest: Manifest = {
  programs: { crontab: { load: async () => (await import('./crontab')).crontab } },
};
