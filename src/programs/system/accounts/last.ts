import type { Program } from '../../../shell/process';
import { twoDigits } from '../../kit/text';
import { formatDate } from '../coreutils/dates';
import { unixTime } from '../systemd/format';

export const last: Program = async (process) => {
  const { machine } = process;
  let text = '';
  const day = (at: number) => formatDate(process, unixTime(process, at), '%a %b %e %H:%M');
  for (const login of [...machine.logins].reverse()) {
    const minutes = Math.floor(((login.until ?? process.world.now) - login.since) / 60_000);
    const end =
      login.until === null
        ? '  still logged in'
        : `- ${formatDate(process, unixTime(process, login.until), '%H:%M')}  (${twoDigits(Math.floor(minutes / 60))}:${twoDigits(minutes % 60)})`;
    text += `${login.user.padEnd(8)} ${login.line.padEnd(12)} ${login.from.padEnd(16)} ${day(login.since)} ${end}\n`;
  }
  text += `reboot   system boot  ${machine.kernel.slice(0, 16).padEnd(16)} ${day(machine.bootedAt)}   still running\n`;
  text += `\nwtmp begins ${formatDate(process, unixTime(process, machine.bootedAt), '%a %b %e %H:%M:%S %Y')}\n`;
  await process.stdout.write(text);
  return 0;
};
