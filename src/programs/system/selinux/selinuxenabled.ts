import { readFileIfThere } from '../../../machine/files';
import { ENFORCE } from '../../../machine/selinux/mode';
import type { Program } from '../../../shell/process';

export const selinuxenabled: Program = async (process) =>
  readFileIfThere(process.machine, ENFORCE) === undefined ? 1 : 0;
