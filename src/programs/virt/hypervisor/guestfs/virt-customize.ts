import type { Program } from '../../../../shell/process';
import { CHANGING, change } from './guest-system';
import { guestfsTool } from './tool';

export const virtCustomize: Program = guestfsTool(
  'virt-customize [--options] -d domname | -a disk.img',
  CHANGING,
  (process, given, progress) => change(process, given, progress, []),
);
