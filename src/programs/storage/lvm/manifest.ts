import type { Manifest } from '../../kit/family';
import { ALIASES } from './aliases';

const completer = { load: async () => (await import('./completion')).complete };

/** Logical volumes: LVM's commands, the device mapper, lvmlockd, and their resource agents. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    lvm: { load: async () => (await import('./lvm')).lvm },
    lvmlockd: { load: async () => (await import('./lvmlockd')).lvmlockd },
    lvmlockctl: { load: async () => (await import('./lvmlockctl')).lvmlockctl },
    fsadm: { load: async () => (await import('./fsadm')).fsadm },
    dmsetup: { load: async () => (await import('./dmsetup')).dmsetup },
  },
  completions: Object.fromEntries(['lvm', ...ALIASES].map((name) => [name, completer])),
  services: [
    { packages: ['lvm2'], load: () => import('./services') },
    { packages: ['lvm2-lockd'], load: () => import('./lvmlockd') },
    { packages: ['resource-agents'], load: () => import('./agents/services') },
  ],
};
