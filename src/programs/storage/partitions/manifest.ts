import { lazyGroup, type Manifest } from '../../kit/family';

/** Editors of partition tables. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    'cfdisk fdisk gdisk parted partprobe sfdisk sgdisk wipefs',
    async () => (await import('./programs')).programs,
  ),
};
