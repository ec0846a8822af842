import { findUser } from '../../../machine/accounts';
import { normalizePath, readFileIfThere } from '../../../machine/files';
import { processName } from '../../../machine/systemd/processes';
import type { Process } from '../../../shell/process';
import { findSignal } from '../../../shell/signals';
import { BoundedRegExp } from '../../../text/regex/bounded-regexp';
import type { ProcessRecord } from '../../../world/unit';
import { failWith } from '../../kit/errors';
import { optionList, type ParsedArgs } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { takeSignal } from './signals';

const MATCH_OPTIONS = optionList(
  '-f, --full',
  '-x, --exact',
  '-n, --newest',
  '-o, --oldest',
  '-v, --inverse',
  'user: -u, -U, --euid, --uid=VALUE',
  '-P, --parent=VALUE',
  '-t, --terminal=VALUE',
  '-F, --pidfile=FILE',
  '-l, --list-name',
  '-a, --list-full',
  '-c, --count',
  '-d, --delimiter=VALUE',
  '-i, --ignore-case',
  '-e, --echo',
  '--signal=VALUE',
);

/** The number in the file that `-F` names: NaN if it has none, and undefined without that option. */
function pidInFile(process: Process, options: ParsedArgs): number | undefined {
  const path = options.value('pidfile');
  if (path === undefined) return undefined;
  return Number.parseInt(readFileIfThere(process.machine, normalizePath(path, process.cwd)) ?? '', 10);
}

/** Processes that pgrep's criteria choose, by number; never the caller itself. */
export function matching(process: Process, options: ParsedArgs): ProcessRecord[] {
  const [pattern] = options.operands;
  const source = pattern === undefined ? '' : options.has('exact') ? `^(?:${pattern})$` : pattern;
  const regExp = new BoundedRegExp(source.replace(/\[:alnum:\]/g, 'A-Za-z0-9'), options.has('ignore-case') ? 'i' : '');
  const users = options
    .value('user')
    ?.split(',')
    .map((text) => findUser(process.machine, /^\d+$/.test(text) ? Number(text) : text)?.uid);
  const parents = options.value('parent')?.split(',').map(Number);
  const terminals = options.value('terminal')?.split(',');
  const pid = pidInFile(process, options);
  const chosen = Object.values(process.machine.processes)
    .filter((record) => {
      if (record.pid === process.pid) return false;
      const text = options.has('full') ? record.command : processName(record);
      const matches =
        regExp.test(text) &&
        (pid === undefined || pid === record.pid) &&
        (users === undefined || users.includes(record.uid)) &&
        (parents === undefined || parents.includes(record.ppid)) &&
        (terminals === undefined || (record.tty !== null && terminals.includes(record.tty)));
      return matches !== options.has('inverse');
    })
    .sort((a, b) => a.startedAt - b.startedAt || a.pid - b.pid);
  if (options.has('newest')) return chosen.slice(-1);
  if (options.has('oldest')) return chosen.slice(0, 1);
  return chosen.sort((a, b) => a.pid - b.pid);
}

export async function withCriteria(
  process: Process,
  name: 'pgrep' | 'pkill',
  body: (options: ParsedArgs, signal: string) => Promise<number>,
): Promise<number> {
  const { signal, rest } =
    name === 'pkill' ? takeSignal(process.argv.slice(1)) : { signal: null, rest: process.argv.slice(1) };
  const options = await readCommandLine(process, {
    options: MATCH_OPTIONS,
    name,
    usage: `\nUsage:\n ${name} [options] <pattern>\n`,
    status: 2,
    argv: [name, ...rest],
  });
  if (typeof options === 'number') return options;
  const criteria = (['user', 'parent', 'terminal', 'pidfile'] as const).some((key) => options.has(key));
  if (options.operands.length === 0 && !criteria)
    return failWith(process, `${name}: no matching criteria specified\nTry \`${name} --help' for more information.`, 2);
  if (Number.isNaN(pidInFile(process, options)))
    return failWith(process, `${name}: pidfile not valid\nTry \`${name} --help' for more information.`);
  if (options.operands.length > 1)
    return failWith(
      process,
      `${name}: only one pattern can be provided\nTry \`${name} --help' for more information.`,
      2,
    );
  try {
    new BoundedRegExp(options.operands[0] ?? '');
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return failWith(process, `${name}: Unmatched [, [^, [:, [., or [=`, 2);
  }
  return body(options, findSignal(options.value('signal') ?? '')?.name ?? signal ?? 'TERM');
}
