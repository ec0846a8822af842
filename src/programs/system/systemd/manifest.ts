import { lazyGroup, type Manifest } from '../../kit/family';

/** systemd's tools, and chronyc. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'chronyc hostnamectl journalctl localectl loginctl systemctl systemd-analyze systemd-cat systemd-detect-virt ' +
      'systemd-escape systemd-notify systemd-run timedatectl',
    async () => (await import('./programs')).programs,
  ),
  completions: lazyGroup(
    'chronyc hostnamectl journalctl localectl loginctl systemctl timedatectl',
    async () => (await import('./completion')).completions,
  ),
};
