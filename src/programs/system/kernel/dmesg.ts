import { profileOf } from '../../../machine/distribution/profile';
import { live } from '../../../shell/process';
import type { LogEntry } from '../../../world/unit';
import { refuse } from '../../kit/errors';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { formatDate } from '../coreutils/dates';
import { ansi, unixTime } from '../systemd/format';

/** `dmesg [-T] [-w] [-l LEVEL]` */
const run = program(
  gnu(
    optionList(
      '-T, --ctime',
      '-H, --human',
      '-l, --level=VALUE',
      '-C, --clear',
      '-c, --read-clear',
      '-w, --follow',
      harmless('--nopager'),
      '-t, --notime',
      '-x, --decode',
      '-k, --kernel',
      '-L, --color[=VALUE]',
    ),
  ),
  async (process, options) => {
    const { machine } = process;
    if (process.credentials.uid !== 0 && profileOf(machine).kernel.dmesgRestrict)
      refuse('dmesg: read kernel buffer failed: Operation not permitted');
    const levels = ['emerg', 'alert', 'crit', 'err', 'warn', 'notice', 'info', 'debug'];
    const wanted = options.value('level')?.split(',');
    const clears = options.has('clear') || options.has('read-clear');
    if (clears && process.credentials.uid !== 0) refuse('dmesg: clear kernel buffer failed: Operation not permitted');
    if (clears) process.transact((_, { log }) => void Object.assign(log.at(-1) ?? {}, { cleared: true }));
    if (options.has('clear')) return 0;
    const ring = machine.log.slice(machine.log.findLastIndex(({ cleared }) => cleared) + 1);
    const isColoured =
      options.value('color') === 'always' || (process.stdout.isTerminal && options.value('color') !== 'never');
    const show = async (entry: LogEntry) => {
      if (entry.identifier !== 'kernel' || entry.boot !== machine.boot) return;
      if (wanted && !wanted.includes(levels[entry.priority] ?? '')) return;
      const since = entry.time - machine.bootedAt;
      const stamp = options.has('notime')
        ? ''
        : options.has('ctime') || options.has('human')
          ? `[${formatDate(process, unixTime(process, entry.time), '%a %b %e %H:%M:%S %Y')}] `
          : `[${`${Math.floor(since / 1000)}.${String(since % 1000).padStart(3, '0')}000`.padStart(12)}] `;
      const decode = options.has('decode') ? `kern  :${(levels[entry.priority] ?? '').padEnd(6)}: ` : '';
      const time = isColoured && stamp !== '' ? `\u001b[32m${stamp}${ansi.off}` : stamp;
      await process.stdout.write(`${decode}${time}${entry.message}\n`);
    };
    for (const entry of ring) await show(entry);
    for (let last = machine.log.at(-1); options.has('follow');) {
      const log = await process.until(({ machines }) => {
        const present = machines[process.machineName]?.log;
        return present?.at(-1) === last ? undefined : present;
      });
      if (!log) break;
      for (const entry of log.slice(last ? log.lastIndexOf(last) + 1 : 0)) await show(entry);
      last = log.at(-1);
    }
    return 0;
  },
);

export const dmesg = live(run, (argv) => argv.some((word) => /^(--follow|-[a-zA-Z]*w[a-zA-Z]*)$/.test(word)));
