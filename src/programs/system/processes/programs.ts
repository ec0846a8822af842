import { live, type ProgramTable } from '../../../shell/process';
import { flock } from './flock';
import { fuser } from './fuser';
import { pwdx, renice } from './owned';
import { pstree } from './pstree';
import { vmstat } from './vmstat';

export const programs: ProgramTable = {
  flock,
  fuser,
  pstree,
  pwdx,
  renice,
  vmstat: live(vmstat, (argv) => argv.slice(1).some((word) => /^\d+$/.test(word))),
};
