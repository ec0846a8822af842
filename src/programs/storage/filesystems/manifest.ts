import { lazyGroup, type Manifest } from '../../kit/family';

/** Programs that make, grow, label and repair file systems. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    'e2fsck e2label fsck fsck.fat fsck.gfs2 fsck.xfs gfs2_edit gfs2_grow gfs2_jadd mkfs mkfs.ext4 mkfs.fat mkfs.gfs2 mkfs.xfs mkswap resize2fs tune2fs tunegfs2 xfs_admin xfs_growfs xfs_info xfs_repair',
    async () => (await import('./programs')).programs,
  ),
};
