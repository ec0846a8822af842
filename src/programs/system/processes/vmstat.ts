import { entryOf } from '../../../kernel/records';
import { readFileIfThere } from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import { BoundedRegExp } from '../../../text/regex/bounded-regexp';
import { failWith } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { ioWaitOf, processRecords } from './records';

const USAGE = `
Usage:
 vmstat [options] [delay [count]]

Options:
 -a, --active           active and inactive memory
 -n, --one-header       the header once only
 -s, --stats            counters, a line each
 -S, --unit <char>      size of a unit: k, K, m or M
 -t, --timestamp        the time behind each line
 -w, --wide             wide columns

 -h, --help             show the help
 -V, --version          show the version

For more details see vmstat(8).
`;

const UNITS: Readonly<Record<string, number>> = { k: 1000, K: 1024, m: 1_000_000, M: 1_048_576 };

const HEADS = {
  narrow: [
    'procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----',
    ' r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st',
  ],
  wide: [
    '--procs-- -----------------------memory---------------------- ---swap-- -----io---- -system-- --------cpu--------',
    '   r    b         swpd         free         buff        cache   si   so    bi    bo   in   cs  us  sy  id  wa  st',
  ],
};

const memoryOf = ({ machine }: Process) => {
  const text = readFileIfThere(machine, '/proc/meminfo') ?? '';
  return (name: string) => Number(new BoundedRegExp(`^${name}:\\s+(\\d+)`, 'm').exec(text)?.[1] ?? 0);
};

function timestamp({ world }: Process): string {
  return new Date(world.epoch + world.now).toISOString().slice(0, 19).replace('T', ' ');
}

export const vmstat: Program = program(
  {
    options: optionList(
      '-a, --active',
      '-n, --one-header',
      '-s, --stats',
      '-S, --unit=CHAR',
      '-t, --timestamp',
      '-w, --wide',
      '-h, --help',
      '-V, --version',
    ),
    usage: USAGE,
    answers: { help: USAGE, version: 'vmstat from procps-ng 3.3.17\n' },
  },
  async (process, given) => {
    const fail = (message: string) => failWith(process, `vmstat: ${message}`);
    for (const operand of given.operands) {
      if (!/^-?\d+$/.test(operand)) return fail(`failed to parse argument: '${operand}'`);
    }
    const [delay, count] = given.operands.map(Number);
    if (delay !== undefined && delay < 1) return fail('delay must be positive integer');
    const unit = entryOf(UNITS, given.value('unit') ?? 'K');
    if (unit === undefined) return fail('-S requires k, K, m or M (default is KiB)');
    const shown = (kib: number) => Math.floor((kib * 1024) / unit);
    if (given.has('stats')) return process.stdout.write(statistics(process));
    const wide = given.has('wide');
    const heads = wide ? HEADS.wide : HEADS.narrow;
    const [first, second] = given.has('active')
      ? heads.map((line) => line.replace(/ {2}buff( +)cache/, ' inact$1active').replace(/ {4}inact/, '   inact'))
      : heads;
    const clock = given.has('timestamp');
    const head = `${first}${clock ? ' -----timestamp-----' : ''}\n${second}${clock ? '                 UTC' : ''}\n`;
    const times = count ?? (delay === undefined ? 1 : Number.POSITIVE_INFINITY);
    for (let i = 0; i < times; i++) {
      const rows = (process.tty?.rows ?? 24) - 3;
      if (i === 0 || (i % rows === 0 && !given.has('one-header'))) await process.stdout.write(head);
      const memory = memoryOf(process);
      const records = processRecords(process);
      const inState = (wanted: string) => records.filter(({ state }) => state === wanted).length;
      const cached = [memory('Buffers'), memory('Cached')];
      const sizes = [memory('SwapTotal') - memory('SwapFree'), memory('MemFree'), ...cached].map(shown);
      // The first line tells of the time since the start, the others of what came after the one before.
      const work = i === 0 ? [48, 21, 61, 95] : [0, 0, 42, 68];
      const wait = i === 0 ? 0 : ioWaitOf(process, records);
      const cells = [
        ...['R', 'D'].map((state) => String(inState(state)).padStart(wide ? 4 : 2)),
        ...sizes.map((size) => String(size).padStart(wide ? 12 : 6)),
        ...[0, 0].map((value) => String(value).padStart(4)),
        ...work.slice(0, 2).map((value) => String(value).padStart(5)),
        ...work.slice(2).map((value) => String(value).padStart(4)),
        ...[0, 0, 100 - wait, wait, 0].map((value) => String(value).padStart(wide ? 3 : 2)),
      ];
      await process.stdout.write(`${cells.join(' ')}${clock ? ` ${timestamp(process)}` : ''}\n`);
      if (i + 1 < times) await process.sleep((delay ?? 1) * 1000);
    }
    return 0;
  },
);

function statistics(process: Process): string {
  const memory = memoryOf(process);
  const { machine, world } = process;
  const seconds = Math.floor((world.now - machine.bootedAt) / 1000);
  const used = memory('MemTotal') - memory('MemFree') - memory('Buffers') - memory('Cached');
  const rows: readonly (readonly [number, string])[] = [
    [memory('MemTotal'), 'K total memory'],
    [used, 'K used memory'],
    [Math.floor(used * 0.4), 'K active memory'],
    [Math.floor(used * 0.9), 'K inactive memory'],
    [memory('MemFree'), 'K free memory'],
    [memory('Buffers'), 'K buffer memory'],
    [memory('Cached'), 'K swap cache'],
    [memory('SwapTotal'), 'K total swap'],
    [memory('SwapTotal') - memory('SwapFree'), 'K used swap'],
    [memory('SwapFree'), 'K free swap'],
    [Math.floor(seconds / 4), 'non-nice user cpu ticks'],
    [0, 'nice user cpu ticks'],
    [Math.floor(seconds / 3), 'system cpu ticks'],
    [seconds * 100 * machine.cpus, 'idle cpu ticks'],
    [0, 'IO-wait cpu ticks'],
    [0, 'IRQ cpu ticks'],
    [0, 'softirq cpu ticks'],
    [0, 'stolen cpu ticks'],
    [Math.floor((world.epoch + machine.bootedAt) / 1000), 'boot time'],
    [machine.nextPid, 'forks'],
  ];
  return rows.map(([value, text]) => `${String(value).padStart(13)} ${text}\n`).join('');
}
