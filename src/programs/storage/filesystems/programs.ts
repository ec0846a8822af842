import type { ProgramTable } from '../../../shell/process';
import { e2fsck } from './ext/e2fsck';
import { mke2fs } from './ext/mke2fs';
import { resize2fs } from './ext/resize2fs';
import { e2label, tune2fs } from './ext/tune2fs';
import { fsckFat, mkfsFat } from './fat';
import { fsck, mkfs } from './fronts';
import { fsckGfs2 } from './gfs2/fsck';
import { gfs2Grow, gfs2Jadd } from './gfs2/grow';
import { mkfsGfs2 } from './gfs2/mkfs';
import { gfs2Edit, tunegfs2 } from './gfs2/tune';
import { mkswap } from './mkswap';
import { xfsAdmin, xfsGrowfs, xfsInfo } from './xfs/admin';
import { mkfsXfs } from './xfs/mkfs';
import { fsckXfs, xfsRepair } from './xfs/repair';

export const programs: ProgramTable = {
  e2fsck,
  e2label,
  fsck,
  'fsck.fat': fsckFat,
  'fsck.gfs2': fsckGfs2,
  'fsck.xfs': fsckXfs,
  gfs2_edit: gfs2Edit,
  gfs2_grow: gfs2Grow,
  gfs2_jadd: gfs2Jadd,
  mkfs,
  'mkfs.ext4': mke2fs,
  'mkfs.fat': mkfsFat,
  'mkfs.gfs2': mkfsGfs2,
  'mkfs.xfs': mkfsXfs,
  mkswap,
  resize2fs,
  tune2fs,
  tunegfs2,
  xfs_admin: xfsAdmin,
  xfs_growfs: xfsGrowfs,
  xfs_info: xfsInfo,
  xfs_repair: xfsRepair,
};
