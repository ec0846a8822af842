import { live, type ProgramTable } from '../../../shell/process';
import { runuser, su, sudo } from './become';
import { less } from './less';
import { more } from './more';
import { ps } from './ps';
import { kill, killall, pgrep, pidof, pkill } from './signals';
import { clear, reset, stty, tput, tty } from './terminal';
import { sleep, timeout, watch } from './time';
import { top } from './top';
import { visudo } from './visudo';
import { env, nice, nohup, setsid, which } from './wrappers';
import { xargs } from './xargs';

/** Programs around processes and terminals. `bash` and `sh` are the process table's own. */
export const programs: ProgramTable = {
  clear,
  env,
  kill,
  killall,
  less,
  more,
  nice,
  nohup,
  pgrep,
  pidof,
  pkill,
  ps,
  reset,
  runuser,
  setsid,
  sleep,
  stty,
  su,
  sudo,
  timeout,
  top: live(top),
  tput,
  tty,
  visudo,
  watch: live(watch),
  which,
  xargs,
};
