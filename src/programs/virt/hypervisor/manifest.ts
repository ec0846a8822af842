import { lazyGroup, type Manifest } from '../../kit/family';

/** The hypervisor's tools. libvirtd itself is in boot.ts. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    'qemu-img': { load: async () => (await import('./qemu-img')).qemuImg },
    virsh: { load: async () => (await import('./virsh/virsh')).virsh },
    'virt-builder': { load: async () => (await import('./guestfs/virt-builder')).virtBuilder },
    ...lazyGroup(
      'virt-cat virt-customize virt-ls virt-sysprep',
      async () => (await import('./guestfs/programs')).programs,
    ),
    'virt-clone': { load: async () => (await import('./virtinst/virt-clone')).virtClone },
    'virt-install': { load: async () => (await import('./virtinst/virt-install')).virtInstall },
  },
  services: [
    {
      packages: ['libvirt-daemon', 'libvirt-daemon-system'],
      isNeededOn: ({ kind, packages, libvirt }) =>
        kind === 'guest' && !!(libvirt ?? packages['libvirt-daemon'] ?? packages['libvirt-daemon-system']),
      load: () => import('./node/services'),
    },
  ],
  completions: lazyGroup('virsh', async () => (await import('./virsh/completion')).completions),
};
