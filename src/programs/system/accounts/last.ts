import type { Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { twoDigits } from '../../kit/text';
import { withOptions } from '../../options';
import { formatDate } from '../coreutils/dates';
import { unixTime } from '../systemd/format';

export const last: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-n, --limit=NUMBER',
      harmless('-w, --fullnames', '-i, --ip'),
      unsimulated(
        '-a, --hostlast',
        '-d, --dns',
        '-f, --file=FILE',
        '-F, --fulltimes',
        '-p, --present=TIME',
        '-R, --nohostname',
        '-s, --since=TIME',
        '-t, --until=TIME',
        '-x, --system',
        '--time-format=FORMAT',
        '-V, --version',
        '-h',
      ),
    ),
    async (given) => {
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
      const isWanted = (line: string) =>
        given.operands.length === 0 || line.split(/ +/, 2).some((word) => given.operands.includes(word));
      text = text
        .split(/^/m)
        .filter(isWanted)
        .slice(0, Number(given.value('limit')) || undefined)
        .join('');
      text += `\nwtmp begins ${formatDate(process, unixTime(process, machine.bootedAt), '%a %b %e %H:%M:%S %Y')}\n`;
      await process.stdout.write(text);
      return 0;
    },
    { argv: process.argv.map((word) => word.replace(/^-(?=\d+$)/, '-n')) },
  );
