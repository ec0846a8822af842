import { live, type ProgramTable } from '../../../shell/process';
import { flock } from './flock';
import { free } from './free';
import { fuser } from './fuser';
import { kill } from './kill';
import { killall } from './killall';
import { pgrep } from './pgrep';
import { pidof } from './pidof';
import { pkill } from './pkill';
import { ps } from './ps';
import { pstree } from './pstree';
import { pwdx } from './pwdx';
import { renice } from './renice';
import { top } from './top';
import { uptime } from './uptime';
import { vmstat } from './vmstat';
import { w } from './w';

export const programs: ProgramTable = {
  flock,
  free,
  fuser,
  kill,
  killall,
  pgrep,
  pidof,
  pkill,
  ps,
  pstree,
  pwdx,
  renice,
  top: live(top),
  uptime,
  vmstat: live(vmstat, (argv) => argv.slice(1).some((word) => /^\d+$/.test(word))),
  w,
};
