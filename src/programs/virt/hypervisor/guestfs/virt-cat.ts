import type { Program } from '../../../../shell/process';
import { show, WHICH } from './guest-system';
import { guestfsTool } from './tool';

export const virtCat: Program = guestfsTool(
  'virt-cat -d domname | -a disk.img file [file ...]',
  WHICH,
  (process, given) => show(process, given, 'cat'),
);
