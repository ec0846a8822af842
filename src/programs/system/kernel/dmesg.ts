import { profileOf } from '../../../machine/distribution/profile';
import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { formatDate } from '../coreutils/dates';
import { ansi, unixTime } from '../systemd/format';

/** `dmesg [-T] [-w] [-l LEVEL]` */
export const dmesg: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-T, --ctime',
      '-H, --human',
      '-l, --level=VALUE',
      '-C, --clear',
      '-c, --read-clear',
      '-w, --follow',
      '--nopager',
      '-t, --notime',
      '-x, --decode',
      '-k, --kernel',
      '-L, --color[=VALUE]',
    ),
    async (options) => {
      const { machine } = process;
      if (process.credentials.uid !== 0 && profileOf(machine).kernel.dmesgRestrict) {
        await process.stderr.write('dmesg: read kernel buffer failed: Operation not permitted\n');
        return 1;
      }
      const levels = ['emerg', 'alert', 'crit', 'err', 'warn', 'notice', 'info', 'debug'];
      const wanted = options.value('level')?.split(',');
      const clears = options.has('clear') || options.has('read-clear');
      if (clears && process.credentials.uid !== 0) {
        await process.stderr.write('dmesg: clear kernel buffer failed: Operation not permitted\n');
        return 1;
      }
      if (clears) process.transact((_, { log }) => void Object.assign(log.at(-1) ?? {}, { cleared: true }));
      if (options.has('clear')) return 0;
      const ring = machine.log.slice(machine.log.findLastIndex(({ cleared }) => cleared) + 1);
      const shown = ring.filter(
        (entry) =>
          entry.identifier === 'kernel' &&
          entry.boot === machine.boot &&
          (!wanted || wanted.includes(levels[entry.priority] ?? '')),
      );
      for (const entry of shown) {
        const since = entry.time - machine.bootedAt;
        const stamp = options.has('notime')
          ? ''
          : options.has('ctime') || options.has('human')
            ? `[${formatDate(process, unixTime(process, entry.time), '%a %b %e %H:%M:%S %Y')}] `
            : `[${`${Math.floor(since / 1000)}.${String(since % 1000).padStart(3, '0')}000`.padStart(12)}] `;
        const decode = options.has('decode') ? `kern  :${(levels[entry.priority] ?? '').padEnd(6)}: ` : '';
        const time = process.stdout.isTerminal && stamp !== '' ? `\u001b[32m${stamp}${ansi.off}` : stamp;
        await process.stdout.write(`${decode}${time}${entry.message}\n`);
      }
      return 0;
    },
  );
