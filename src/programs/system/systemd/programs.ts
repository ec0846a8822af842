import { live, type ProgramTable } from '../../../shell/process';

const follows = (argv: readonly string[]) => argv.some((word) => /^(-[a-z0-9]*[fw]|--follow)/.test(word));

/** Each loads by itself, because setting up a cluster runs only systemctl. */
export const programs: ProgramTable = {
  chronyc: { load: async () => (await import('./chronyc')).chronyc },
  hostnamectl: { load: async () => (await import('./hostnamectl')).hostnamectl },
  journalctl: { load: async () => live((await import('./journalctl')).journalctl, follows) },
  localectl: { load: async () => (await import('./localectl')).localectl },
  loginctl: { load: async () => (await import('./loginctl')).loginctl },
  systemctl: { load: async () => (await import('./systemctl')).systemctl },
  'systemd-analyze': { load: async () => (await import('./systemd-analyze')).systemdAnalyze },
  'systemd-cat': { load: async () => (await import('./systemd-cat')).systemdCat },
  'systemd-detect-virt': { load: async () => (await import('./systemd-detect-virt')).detectVirtualization },
  'systemd-escape': { load: async () => (await import('./systemd-escape')).systemdEscape },
  'systemd-notify': { load: async () => (await import('./systemd-notify')).systemdNotify },
  'systemd-run': { load: async () => (await import('./systemd-run')).systemdRun },
  timedatectl: { load: async () => (await import('./timedatectl')).timedatectl },
};
