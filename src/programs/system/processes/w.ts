import type { Program } from '../../../shell/process';
import { openLogins } from '../accounts/logins';
import { formatDate } from '../coreutils/dates';
import { unixTime } from '../systemd/format';
import { uptimeLine } from './uptime';

export const w: Program = async (process) => {
  let text = uptimeLine(process);
  text += 'USER     TTY        LOGIN@   IDLE   JCPU   PCPU WHAT\n';
  for (const login of openLogins(process)) {
    const at = formatDate(process, unixTime(process, login.since), '%H:%M');
    text += `${login.user.padEnd(8)} ${login.line.padEnd(8)} ${at.padStart(8)}    0.00s  0.03s  0.00s -bash\n`;
  }
  await process.stdout.write(text);
  return 0;
};
