import type { Manifest } from '../../kit/family';

/** The small commands that every Debian system has. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    lsb_release: { load: async () => (await import('./lsb-release')).lsbRelease },
    service: { load: async () => (await import('./service')).service },
    'start-stop-daemon': { load: async () => (await import('./start-stop-daemon')).startStopDaemon },
    'update-rc.d': { load: async () => (await import('./update-rc.d/index')).updateRc },
  },
};
