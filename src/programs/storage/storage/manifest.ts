import type { Manifest } from '../../kit/family';

/** Programs that show block devices, mount what is on them, and copy them. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  services: [{ packages: [], load: () => import('./services') }],
  programs: {
    blkid: { load: async () => (await import('./blkid')).blkid },
    blockdev: { load: async () => (await import('./blockdev')).blockdev },
    dd: { load: async () => (await import('./dd')).dd },
    df: { load: async () => (await import('./df')).df },
    fallocate: { load: async () => (await import('./fallocate')).fallocate },
    findmnt: { load: async () => (await import('./findmnt')).findmnt },
    losetup: { load: async () => (await import('./losetup')).losetup },
    lsblk: { load: async () => (await import('./lsblk')).lsblk },
    lsof: { load: async () => (await import('./lsof')).lsof },
    modinfo: { load: async () => (await import('./modinfo')).modinfo },
    mount: { load: async () => (await import('./mount')).mount },
    mountpoint: { load: async () => (await import('./findmnt')).mountpoint },
    swapoff: { load: async () => (await import('./swapon')).swapoff },
    swapon: { load: async () => (await import('./swapon')).swapon },
    sync: { load: async () => (await import('./mount')).sync },
    udevadm: { load: async () => (await import('./udevadm')).udevadm },
    umount: { load: async () => (await import('./mount')).umount },
  },
};
