import { live, type ProgramTable } from '../../../shell/process';
import { clear } from './clear';
import { env } from './env';
import { less } from './less';
import { more } from './more';
import { nice } from './nice';
import { nohup } from './nohup';
import { reset } from './reset';
import { setsid } from './setsid';
import { sleep } from './sleep';
import { stty } from './stty';
import { timeout } from './timeout';
import { tput } from './tput';
import { tty } from './tty';
import { watch } from './watch';
import { which } from './which';
import { xargs } from './xargs';

export const programs: ProgramTable = {
  clear,
  env,
  less,
  more,
  nice,
  nohup,
  reset,
  setsid,
  sleep,
  stty,
  timeout,
  tput,
  tty,
  watch: live(watch),
  which,
  xargs,
};
