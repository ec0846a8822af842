import type { ProgramTable } from '../../../shell/process';
import { e2fsck } from './ext/e2fsck';
import { e2label } from './ext/e2label';
import { mke2fs } from './ext/mke2fs';
import { resize2fs } from './ext/resize2fs';
import { tune2fs } from './ext/tune2fs';
import { fsckFat } from './fat/fsck.fat';
import { mkfsFat } from './fat/mkfs.fat';
import { fsck } from './fsck';
import { fsckGfs2 } from './gfs2/fsck.gfs2';
import { gfs2Edit } from './gfs2/gfs2-edit';
import { gfs2Grow } from './gfs2/gfs2-grow';
import { gfs2Jadd } from './gfs2/gfs2-jadd';
import { mkfsGfs2 } from './gfs2/mkfs.gfs2';
import { tunegfs2 } from './gfs2/tunegfs2';
import { mkfs } from './mkfs';
import { mkswap } from './mkswap';
import { fsckXfs } from './xfs/fsck.xfs';
import { mkfsXfs } from './xfs/mkfs.xfs';
import { xfsAdmin } from './xfs/xfs-admin';
import { xfsGrowfs } from './xfs/xfs-growfs';
import { xfsInfo } from './xfs/xfs-info';
import { xfsRepair } from './xfs/xfs-repair';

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
