import { loadAverages } from '../../../machine/load-average';
import type { Process } from '../../../shell/process';
import { formatUptime } from '../../kit/duration';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { counted } from '../../kit/text';
import { gnu } from '../../options';
import { openLogins } from '../accounts/logins';
import { formatDate } from '../coreutils/dates';
import { unixTime } from '../systemd/format';

export function uptimeLine(process: Process): string {
  const now = formatDate(process, unixTime(process, process.world.now), '%H:%M:%S');
  const users = openLogins(process).length;
  const up = formatUptime(process.world.now - process.machine.bootedAt);
  return ` ${now} up ${up},  ${counted(users, 'user')},  load average: ${loadAverages(process.world, process.machine).join(', ')}\n`;
}

export const uptime = program(gnu(optionList('-p, --pretty', '-s, --since')), async (process, options) => {
  const { machine, world } = process;
  if (options.has('since')) {
    await process.stdout.write(`${formatDate(process, unixTime(process, machine.bootedAt), '%Y-%m-%d %H:%M:%S')}\n`);
  } else if (options.has('pretty')) {
    const minutes = Math.floor((world.now - machine.bootedAt) / 60_000);
    const parts = [
      [Math.floor(minutes / 1440), 'day'],
      [Math.floor(minutes / 60) % 24, 'hour'],
      [minutes % 60, 'minute'],
    ] as const;
    const shown = parts.filter(([count], at) => count > 0 || (at === 2 && minutes === 0));
    await process.stdout.write(`up ${shown.map(([count, word]) => counted(count, word)).join(', ')}\n`);
  } else await process.stdout.write(uptimeLine(process));
  return 0;
});
