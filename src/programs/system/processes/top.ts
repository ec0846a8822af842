import { findUser } from '../../../machine/accounts';
import { readFileIfThere } from '../../../machine/files';
import { loadAverages } from '../../../machine/load-average';
import { processName } from '../../../machine/systemd/processes';
import { type BoundProcess, boundProcess } from '../../../shell/bound';
import { ReadTimeoutError } from '../../../shell/openfile';
import type { Process } from '../../../shell/process';
import { isTerminalTty, type TerminalTty } from '../../../shell/terminaltty';
import { BoundedRegExp } from '../../../text/regex/bounded-regexp';
import type { ProcessRecord } from '../../../world/unit';
import { getopt } from '../../kit/dialects';
import { formatUptime } from '../../kit/duration';
import { refuse } from '../../kit/errors';
import { type Dialect, letters, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { counted, twoDigits } from '../../kit/text';
import { keysOf } from '../shell/less';
import { ioWaitOf, processRecords } from './records';

/** What a call of top asks for. */
interface TopCall {
  readonly batch: boolean;
  readonly delayMs: number;
  /** Screens until it ends by itself; null: none. */
  readonly iterations: number | null;
  readonly commandLine: boolean;
}

const USAGE = 'Usage:\n  top -hv | -bcEeHiOSs1 -d secs -n max -u|U user -p pid(s) -o field -w [cols]\n';

/** procps 3 words mistakes itself. */
const dialect: Dialect = {
  ...getopt,
  say: ({ kind, option }) =>
    kind === 'missing' ? `${option} requires argument` : `unknown option '${option.charAt(1)}'`,
};

/** What was asked for; a text: what is wrong with it. */
function callOf(given: ParsedArgs): TopCall | string {
  const [operand] = given.operands;
  const iterations = given.value('n');
  const delay = given.value('d') ?? '3';
  if (operand !== undefined) return `unknown option '${operand.charAt(0)}'`;
  if (iterations !== undefined && !/^[1-9]\d*$/.test(iterations)) return `bad iterations argument '${iterations}'`;
  if (!/^\d+(\.\d*)?$/.test(delay)) return `bad delay interval '${delay}'`;
  return {
    batch: given.has('b'),
    commandLine: given.has('c'),
    delayMs: Math.max(100, Math.round(Number(delay) * 1000)),
    iterations: iterations === undefined ? null : Number(iterations),
  };
}

/** The five lines over the table. */
function summary(process: Process, records: readonly ProcessRecord[]): string[] {
  const { machine, world } = process;
  const date = new Date(world.epoch + world.now);
  const clock = [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()].map(twoDigits).join(':');
  const users = machine.logins.filter((login) => login.until === null).length;
  const running = records.filter(({ state }) => state === 'R').length;
  const stopped = records.filter(({ state }) => state === 'T').length;
  const zombies = records.filter(({ state }) => state === 'Z').length;
  const loads = loadAverages(world, machine);
  const meminfo = readFileIfThere(machine, '/proc/meminfo') ?? '';
  const mib = (name: string) => Number(new BoundedRegExp(`^${name}:\\s+(\\d+)`, 'm').exec(meminfo)?.[1] ?? 0) / 1024;
  const shown = (value: number) => value.toFixed(1).padStart(8);
  const [total, free, cache] = [mib('MemTotal'), mib('MemFree'), mib('Buffers') + mib('Cached')];
  const swap = mib('SwapTotal');
  const wait = ioWaitOf(process, records);
  const percent = (value: number) => value.toFixed(1).padStart(5);
  const count = (value: number) => String(value).padStart(3);
  return [
    `top - ${clock} up ${formatUptime(world.now - machine.bootedAt)},  ${counted(users, 'user')},  load average: ${loads.join(', ')}`,
    `Tasks: ${count(records.length)} total, ${count(running)} running, ${count(records.length - running - stopped - zombies)} sleeping, ${count(stopped)} stopped, ${count(zombies)} zombie`,
    `%Cpu(s):  0.0 us,  0.0 sy,  0.0 ni,${percent(100 - wait)} id,${percent(wait)} wa,  0.0 hi,  0.0 si,  0.0 st `,
    `MiB Mem : ${shown(total)} total, ${shown(free)} free, ${shown(total - free - cache)} used, ${shown(cache)} buff/cache     `,
    `MiB Swap: ${shown(swap)} total, ${shown(mib('SwapFree'))} free, ${shown(swap - mib('SwapFree'))} used. ${shown(mib('MemAvailable'))} avail Mem `,
  ];
}

const HEAD = '    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND';

function row(process: Process, record: ProcessRecord, commandLine: boolean): string {
  const kernel = record.command.startsWith('[');
  const { nice = 0 } = record;
  const user = findUser(process.machine, record.uid)?.name ?? String(record.uid);
  return [
    String(record.pid).padStart(7),
    (user.length > 8 ? `${user.slice(0, 7)}+` : user).padEnd(8),
    `${String(20 + nice).padStart(3)} ${String(nice).padStart(3)}`,
    String(kernel ? 0 : 22240).padStart(7),
    String(kernel ? 0 : 4864).padStart(6),
    String(kernel ? 0 : 3968).padStart(6),
    record.state,
    '  0.0',
    kernel ? '  0.0' : '  0.1',
    '  0:00.00',
    commandLine ? record.command : processName(record),
  ].join(' ');
}

function lines(process: Process, commandLine: boolean): { head: string[]; table: string[] } {
  const records = processRecords(process).sort(
    (a, b) => Number(b.state === 'R') - Number(a.state === 'R') || a.pid - b.pid,
  );
  return { head: summary(process, records), table: records.map((record) => row(process, record, commandLine)) };
}

async function batch(process: Process, call: TopCall): Promise<number> {
  for (let shown = 1; ; shown++) {
    const { head, table } = lines(process, call.commandLine);
    await process.stdout.write(`${[...head, '', HEAD, ...table].join('\n')}\n`);
    if (shown === call.iterations) return 0;
    await process.stdout.write('\n');
    await process.sleep(call.delayMs);
  }
}

/** Draws every few seconds; a key that is pressed meanwhile is obeyed at once. */
async function interactive(process: Process, terminal: TerminalTty, call: TopCall): Promise<number> {
  const bound = boundProcess(process);
  let { commandLine } = call;
  terminal.setRaw(true);
  await process.stdout.write('\x1b[?1049h\x1b[?25l');
  try {
    for (let shown = 1; ; shown++) {
      await process.stdout.write(screen(process, terminal, commandLine));
      if (shown === call.iterations) break;
      const keys = await keysWithin(bound, terminal, call.delayMs);
      if (keys.some((key) => key === 'q' || key === '\x03')) break;
      if (keys.includes('c')) commandLine = !commandLine;
    }
  } finally {
    terminal.setRaw(false);
  }
  await process.stdout.write('\x1b[?25h\x1b[?1049l');
  return 0;
}

/** Keys pressed within `ms`; none when there weren't any. */
async function keysWithin(bound: BoundProcess, terminal: TerminalTty, ms: number): Promise<string[]> {
  try {
    return keysOf((await terminal.file.read(bound, { deadline: bound.world.now + ms })) ?? 'q');
  } catch (error) {
    if (error instanceof ReadTimeoutError) return [];
    throw error;
  }
}

function screen(process: Process, { columns, rows }: TerminalTty, commandLine: boolean): string {
  const { head, table } = lines(process, commandLine);
  const cut = (line: string) => line.slice(0, columns);
  const text = [...head.map(cut), '', `\x1b[7m${cut(HEAD.padEnd(columns))}\x1b[27m`, ...table.map(cut)];
  return `\x1b[H${text.slice(0, rows).join('\x1b[K\n')}\x1b[K\x1b[J`;
}

/** top of procps-ng 3.3.17. */
export const top = program(
  {
    options: letters('bcd:n:HiSs1', { harmless: 'Ss', unsimulated: 'Hi1' }),
    dialect,
    name: 'top',
    usage: USAGE,
  },
  async (process, given) => {
    const call = callOf(given);
    if (typeof call === 'string') {
      await process.stderr.write(`top: ${call}\n${USAGE}`);
      return 1;
    }
    if (call.batch) return batch(process, call);
    const terminal = boundProcess(process).running.tty;
    if (!process.stdout.isTerminal || !isTerminalTty(terminal)) refuse('top: failed tty get');
    return interactive(process, terminal, call);
  },
);
