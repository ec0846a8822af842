import type { Program } from '../../../../shell/process';
import { show, WHICH } from './guest-system';
import { guestfsTool } from './tool';

export const virtLs: Program = guestfsTool(
  'virt-ls -d domname | -a disk.img dir [dir ...]',
  [...WHICH, '-l, --long  With modes and sizes'],
  (process, given) => show(process, given, given.has('long') ? 'ls -la' : 'ls -A'),
);
