import { lazyGroup, type Manifest } from '../../kit/family';

/** Several paths to one disk as one device. By its name it hears of new disks before LVM does, which must not take a single path. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...lazyGroup('multipath multipathd', () => import('./multipath')),
    mpathconf: { load: async () => (await import('./mpathconf')).mpathconf },
  },
  services: [{ packages: ['device-mapper-multipath'], load: () => import('./services') }],
};
