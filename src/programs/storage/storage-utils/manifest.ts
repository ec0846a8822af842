import { lazyGroup, type Manifest } from '../../kit/family';

/**
 * Tools that list, mount and copy block devices. The family's name sorts after `iscsi`, `lvm` and `nfs`, which fixes the
 * order of their boot and shutdown hooks.
 */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  services: [{ packages: [], load: () => import('./services') }],
  programs: {
    ...lazyGroup(
      'findmnt mount mountpoint swapoff swapon sync umount',
      async () => (await import('./programs')).programs,
    ),
    blkid: { load: async () => (await import('./blkid')).blkid },
    blockdev: { load: async () => (await import('./blockdev')).blockdev },
    dd: { load: async () => (await import('./dd')).dd },
    df: { load: async () => (await import('./df')).df },
    fallocate: { load: async () => (await import('./fallocate')).fallocate },
    losetup: { load: async () => (await import('./losetup')).losetup },
    lsblk: { load: async () => (await import('./lsblk')).lsblk },
    lsof: { load: async () => (await import('./lsof')).lsof },
    udevadm: { load: async () => (await import('./udevadm')).udevadm },
  },
};
