import { listDirectory, lookup, readFileIfThere, writeFile } from '../../../machine/files';
import { logTo } from '../../../machine/log';
import { ENFORCE } from '../../../machine/selinux';
import type { Process, Program } from '../../../shell/process';
import type { LoginRecord } from '../../../world/machine';
import { upText } from '../../kit/duration';
import { type Labelled, labels } from '../../kit/labels';
import { optionList } from '../../kit/options';
import { freeSize, showSize } from '../../kit/size';
import { counted, two } from '../../kit/text';
import { withOptions } from '../../options';
import { formatDate } from '../coreutils/dates';
import { ansi, unixTime } from './format';
import { priorityOf } from './priorities';

export function openLogins(process: Process): LoginRecord[] {
  return process.machine.logins.filter((login) => login.until === null);
}

/** Load averages: what runs now, and less of what ran before. */
function loads(process: Process): [string, string, string] {
  const busy = Object.values(process.machine.processes).filter(({ state }) => state === 'R').length;
  const { load = 0 } = process.machine;
  const [first, second, third] = [busy * 0.6 + 0.02, busy * 0.3 + 0.04, busy * 0.1 + 0.01];
  return [(load + first).toFixed(2), (load + second).toFixed(2), (load + third).toFixed(2)];
}

function uptimeLine(process: Process): string {
  const now = formatDate(process, unixTime(process, process.world.now), '%H:%M:%S');
  const users = openLogins(process).length;
  const up = upText(process.world.now - process.machine.bootedAt);
  return ` ${now} up ${up},  ${counted(users, 'user')},  load average: ${loads(process).join(', ')}\n`;
}

export const uptime: Program = (process) =>
  withOptions(process, optionList('-p, --pretty', '-s, --since'), async (options) => {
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

export const who: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-b, --boot',
      '-r, --runlevel',
      '-H, --heading',
      '-q, --count',
      'me: -m',
      '-a, --all',
      '-u, -T, --users',
    ),
    async (options) => {
      const time = (at: number) => formatDate(process, unixTime(process, at), '%Y-%m-%d %H:%M');
      if (options.has('boot')) {
        await process.stdout.write(`         system boot  ${time(process.machine.bootedAt)}\n`);
        return 0;
      }
      if (options.has('runlevel')) {
        await process.stdout.write(`         run-level 3  ${time(process.machine.bootedAt)}\n`);
        return 0;
      }
      let shown = openLogins(process);
      if (options.has('me') || process.argv.slice(1).join(' ') === 'am i') {
        const line = process.tty?.path.replace('/dev/', '');
        shown = shown.filter((login) => login.line === line);
      }
      if (options.has('heading')) await process.stdout.write('NAME     LINE         TIME             COMMENT\n');
      for (const login of shown) {
        const from = login.from === '' ? '' : ` (${login.from})`;
        await process.stdout.write(`${login.user.padEnd(8)} ${login.line.padEnd(12)} ${time(login.since)}${from}\n`);
      }
      return 0;
    },
  );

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

export const last: Program = async (process) => {
  const { machine } = process;
  let text = '';
  const day = (at: number) => formatDate(process, unixTime(process, at), '%a %b %e %H:%M');
  for (const login of [...machine.logins].reverse()) {
    const minutes = Math.floor(((login.until ?? process.world.now) - login.since) / 60_000);
    const end =
      login.until === null
        ? '  still logged in'
        : `- ${formatDate(process, unixTime(process, login.until), '%H:%M')}  (${two(Math.floor(minutes / 60))}:${two(minutes % 60)})`;
    text += `${login.user.padEnd(8)} ${login.line.padEnd(12)} ${login.from.padEnd(16)} ${day(login.since)} ${end}\n`;
  }
  text += `reboot   system boot  ${machine.kernel.slice(0, 16).padEnd(16)} ${day(machine.bootedAt)}   still running\n`;
  text += `\nwtmp begins ${formatDate(process, unixTime(process, machine.bootedAt), '%a %b %e %H:%M:%S %Y')}\n`;
  await process.stdout.write(text);
  return 0;
};

/** `free [-h|-m|-g|-k|-b]` */
export const free: Program = (process) =>
  withOptions(
    process,
    optionList('-h, --human', '-m, --mebi', '-g, --gibi', '-k, --kibi', '-b, --bytes', '-t, --total', '-w, --wide'),
    async (options) => {
      const field = (name: string) =>
        Number(
          new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(readFileIfThere(process.machine, '/proc/meminfo') ?? '')?.[1] ??
            0,
        );
      const total = field('MemTotal');
      const unused = field('MemFree');
      const cache = field('Buffers') + field('Cached');
      const used = total - unused - cache;
      const show = (kib: number) => {
        if (options.has('human')) return showSize(kib * 1024, freeSize);
        if (options.has('bytes')) return String(kib * 1024);
        if (options.has('mebi')) return String(Math.floor(kib / 1024));
        if (options.has('gibi')) return String(Math.floor(kib / 1024 / 1024));
        return String(kib);
      };
      const row = (name: string, values: readonly number[]) =>
        `${name.padEnd(7)}${values.map((value, at) => show(value).padStart(at === 0 ? 13 : 12)).join('')}\n`;
      let text = '               total        used        free      shared  buff/cache   available\n';
      text += row('Mem:', [total, used, unused, 8620, cache, field('MemAvailable')]);
      text += row('Swap:', [field('SwapTotal'), 0, field('SwapFree')]);
      if (options.has('total')) text += row('Total:', [total, used, unused]);
      await process.stdout.write(text);
      return 0;
    },
  );

export const lscpu: Program = async (process) => {
  const { cpus, virtualization } = process.machine;
  const guest = virtualization === 'kvm';
  const rows: Labelled[] = [
    ['Architecture', 'x86_64'],
    ['  CPU op-mode(s)', '32-bit, 64-bit'],
    ['  Address sizes', '46 bits physical, 48 bits virtual'],
    ['  Byte Order', 'Little Endian'],
    ['CPU(s)', String(cpus)],
    ['  On-line CPU(s) list', cpus === 1 ? '0' : `0-${cpus - 1}`],
    ['Vendor ID', 'GenuineIntel'],
    ['  Model name', 'Intel Xeon Processor (Skylake, IBRS)'],
    ['    CPU family', '6'],
    ['    Model', '85'],
    ['    Thread(s) per core', '1'],
    ['    Core(s) per socket', '1'],
    ['    Socket(s)', String(cpus)],
    ['Virtualization features', ''],
    ['  Hypervisor vendor', guest ? 'KVM' : undefined],
    ['  Virtualization type', guest ? 'full' : undefined],
    ['  Virtualization', guest ? undefined : 'VT-x'],
  ];
  await process.stdout.write(labels(rows, { width: 25 }));
  return 0;
};

/** `sysctl [-w] NAME[=VALUE]…`, `-a`, `-p`. */
export const sysctl: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-a, -A, -X, --all',
      '-w, --write',
      '-p, -f, --load[=VALUE]',
      '-n, --values',
      '--system',
      '-q, --quiet',
      '-e, --ignore',
    ),
    async (options) => {
      if (options.has('all')) {
        for (const name of allSettings(process, '/proc/sys'))
          await process.stdout.write(settingLine(process, name, options.has('values')));
        return 0;
      }
      let wanted = options.operands;
      if (options.has('load') || options.has('system')) {
        const files = options.operands.length > 0 ? options.operands : [options.value('load') ?? '/etc/sysctl.conf'];
        if (options.has('system') && lookup(process.machine, '/etc/sysctl.d')?.kind === 'directory') {
          files.unshift(...listDirectory(process.machine, '/etc/sysctl.d').map((name) => `/etc/sysctl.d/${name}`));
        }
        wanted = [];
        for (const file of files) {
          const text = readFileIfThere(process.machine, file);
          if (text === undefined) {
            await process.stderr.write(`sysctl: cannot open "${file}": No such file or directory\n`);
            return 255;
          }
          wanted.push(
            ...text
              .split('\n')
              .map((line) => line.trim())
              .filter((line) => /^[^#;].*=/.test(line))
              .map((line) => line.replace(/\s*=\s*/, '=')),
          );
        }
      }
      if (wanted.length === 0 && !options.has('load') && !options.has('system')) {
        await process.stderr.write('\nUsage:\n sysctl [options] [variable[=value] ...]\n');
        return 1;
      }
      let status = 0;
      for (const operand of wanted)
        status = (await oneSetting(process, operand, options.has('values'), options.has('quiet'))) || status;
      return status;
    },
  );

function settingPath(name: string): string {
  return `/proc/sys/${name.includes('/') ? name : name.replaceAll('.', '/')}`;
}

function settingLine(process: Process, name: string, valuesOnly: boolean): string {
  const value = (readFileIfThere(process.machine, settingPath(name)) ?? '').replace(/\n$/, '');
  return valuesOnly ? `${value}\n` : `${name} = ${value}\n`;
}

function allSettings(process: Process, folder: string): string[] {
  const inode = lookup(process.machine, folder);
  if (inode?.kind !== 'directory') return [];
  return Object.keys(inode.entries)
    .sort()
    .flatMap((entry) => {
      const path = `${folder}/${entry}`;
      return lookup(process.machine, path)?.kind === 'directory'
        ? allSettings(process, path)
        : [path.slice('/proc/sys/'.length).replaceAll('/', '.')];
    });
}

async function oneSetting(process: Process, operand: string, valuesOnly: boolean, quiet: boolean): Promise<number> {
  const equals = operand.indexOf('=');
  const name = (equals < 0 ? operand : operand.slice(0, equals)).trim();
  const path = settingPath(name);
  const inode = lookup(process.machine, path);
  if (!inode) {
    await process.stderr.write(`sysctl: cannot stat ${path}: No such file or directory\n`);
    return 255;
  }
  if (inode.kind !== 'file') return 0;
  if (equals < 0) {
    await process.stdout.write(settingLine(process, name, valuesOnly));
    return 0;
  }
  if (process.credentials.uid !== 0) {
    await process.stderr.write(`sysctl: permission denied on key "${name}"\n`);
    return 255;
  }
  const value = operand
    .slice(equals + 1)
    .trim()
    .replace(/^(["'])(.*)\1$/, '$2');
  process.transact((world, machine) => {
    writeFile(machine, path, `${value}\n`, { time: world.epoch + world.now });
    if (path === '/proc/sys/kernel/hostname') machine.hostname = value;
  });
  if (!quiet) await process.stdout.write(settingLine(process, name, valuesOnly));
  return 0;
}

export const getenforce: Program = async (process) => {
  const value = readFileIfThere(process.machine, ENFORCE);
  await process.stdout.write(
    value === undefined ? 'Disabled\n' : value.trim() === '1' ? 'Enforcing\n' : 'Permissive\n',
  );
  return 0;
};

export const setenforce: Program = async (process) => {
  const word = process.argv[1]?.toLowerCase();
  const value = { '1': '1', enforcing: '1', '0': '0', permissive: '0' }[word ?? ''];
  if (value === undefined) {
    await process.stderr.write('usage:  setenforce [ Enforcing | Permissive | 1 | 0 ]\n');
    return 1;
  }
  if (readFileIfThere(process.machine, ENFORCE) === undefined) {
    await process.stderr.write('setenforce: SELinux is disabled\n');
    return 1;
  }
  if (process.credentials.uid !== 0) {
    await process.stderr.write('setenforce:  setenforce() failed\n');
    return 1;
  }
  process.transact((world, machine) => writeFile(machine, ENFORCE, value, { time: world.epoch + world.now }));
  return 0;
};

export const selinuxenabled: Program = async (process) =>
  readFileIfThere(process.machine, ENFORCE) === undefined ? 1 : 0;

export const sestatus: Program = async (process) => {
  const value = readFileIfThere(process.machine, ENFORCE);
  if (value === undefined) {
    await process.stdout.write('SELinux status:                 disabled\n');
    return 0;
  }
  const config =
    /^SELINUX=(\w+)/m.exec(readFileIfThere(process.machine, '/etc/selinux/config') ?? '')?.[1] ?? 'enforcing';
  const rows: Labelled[] = [
    ['SELinux status', 'enabled'],
    ['SELinuxfs mount', '/sys/fs/selinux'],
    ['SELinux root directory', '/etc/selinux'],
    ['Loaded policy name', 'targeted'],
    ['Current mode', value.trim() === '1' ? 'enforcing' : 'permissive'],
    ['Mode from config file', config],
    ['Policy MLS status', 'enabled'],
    ['Policy deny_unknown status', 'allowed'],
    ['Memory protection checking', 'actual (secure)'],
    ['Max kernel policy version', '33'],
  ];
  await process.stdout.write(labels(rows, { width: 32 }));
  return 0;
};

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
      if (process.credentials.uid !== 0 && machine.distribution === 'debian-12') {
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

/** `logger [-t TAG] [-p FACILITY.LEVEL] MESSAGE…` */
export const logger: Program = (process) =>
  withOptions(
    process,
    optionList('-t, --tag=VALUE', '-p, --priority=VALUE', '-s, --stderr', 'id: -i', '-f, --file=VALUE'),
    async (options) => {
      const level = options.value('priority')?.split('.').at(-1) ?? 'notice';
      const priority = priorityOf(level);
      if (priority === undefined) {
        await process.stderr.write(`logger: unknown priority name: ${level}\n`);
        return 1;
      }
      const lines =
        options.operands.length > 0
          ? [options.operands.join(' ')]
          : (await process.stdin.readAll()).split('\n').filter((line) => line !== '');
      const identifier = options.value('tag') ?? process.credentials.user;
      for (const message of lines) {
        process.transact((world, machine) =>
          logTo(world, machine, { identifier, pid: process.pid, priority, message }),
        );
        if (options.has('stderr')) await process.stderr.write(`<${8 + priority}>${identifier}: ${message}\n`);
      }
      return 0;
    },
  );

/** `systemd-detect-virt` */
export const detectVirtualization: Program = async (process) => {
  const kind = { kvm: 'kvm', container: 'systemd-nspawn', none: 'none' }[process.machine.virtualization];
  await process.stdout.write(`${kind}\n`);
  return kind === 'none' ? 1 : 0;
};
