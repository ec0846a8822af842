import type { Manifest } from '../../kit/family';

/** The watchdog daemon, which reboots a machine whose test scripts fail. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { watchdog: { load: async () => (await import('./watchdog')).watchdog } },
};
