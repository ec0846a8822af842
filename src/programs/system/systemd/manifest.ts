import { lazyGroup, type Manifest } from '../../kit/family';

/** systemd's tools and the small programs around the running system. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'chronyc dmesg free getenforce hostnamectl journalctl last localectl logger loginctl lscpu lsmod modprobe rmmod ' +
      'selinuxenabled sestatus setenforce sysctl systemctl systemd-analyze systemd-cat systemd-detect-virt systemd-escape systemd-notify systemd-run timedatectl uptime w who',
    async () => (await import('./programs')).programs,
  ),
  completions: lazyGroup(
    'chronyc hostnamectl journalctl localectl loginctl systemctl timedatectl',
    async () => (await import('./completion')).completions,
  ),
};
