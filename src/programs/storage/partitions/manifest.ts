import { type Manifest, together } from '../../kit/family';

/** Editors of partition tables. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: together(
    'cfdisk fdisk gdisk parted partprobe sfdisk sgdisk wipefs',
    async () => (await import('./programs')).programs,
  ),
};
