import { gnuDuration } from '../../../machine/duration';
import { readQuantity } from '../../../machine/quantity';
import { boundProcess } from '../../../shell/bound';
import type { Process, SignalName } from '../../../shell/process';
import { findSignal, isSignalName } from '../../../shell/signals';
import { endsWithin, familyOf } from '../../../shell/time-limit';
import { failWith } from '../../kit/errors';
import { optionList, type ParsedArgs } from '../../kit/options';
import { program, programName } from '../../kit/program';
import { gnu } from '../../options';
import { explain } from './run';

export const timeout = program(
  gnu(
    optionList(
      '-k, --kill-after=VALUE',
      '-s, --signal=VALUE',
      '--foreground',
      'preserve: --preserve-status',
      '-v, --verbose',
    ),
    { status: 125, order: 'first' },
  ),
  async (process, options) => {
    const name = programName(process);
    const hint = `Try '${name} --help' for more information.\n`;
    const [limitText, ...argv] = options.operands;
    if (limitText === undefined || argv.length === 0) {
      await process.stderr.write(hint);
      return 125;
    }
    const limit = readQuantity(limitText, gnuDuration);
    const grace = readQuantity(options.value('kill-after') ?? '0', gnuDuration);
    if (limit === undefined || grace === undefined) {
      const bad = limit === undefined ? limitText : options.value('kill-after');
      await process.stderr.write(`${name}: invalid time interval ‘${bad}’\n${hint}`);
      return 125;
    }
    const signalText = options.value('signal') ?? 'TERM';
    const signal = findSignal(signalText);
    if (!signal) {
      await process.stderr.write(`${name}: ${signalText}: invalid signal\n${hint}`);
      return 125;
    }
    const problem = await explain(process, argv[0] ?? '');
    if (problem !== null) return problem;
    return supervise(process, argv, limit, grace, signal.name, options);
  },
);

async function supervise(
  process: Process,
  argv: readonly string[],
  limit: number,
  grace: number,
  signal: string,
  options: ParsedArgs,
): Promise<number> {
  const bound = boundProcess(process);
  const child = bound.running.table.spawn(bound.running, argv);
  if (child.kind === 'failed') return failWith(process, `timeout: ${child.message}`, child.status);
  const { process: target } = child;
  const name: SignalName = isSignalName(signal) ? signal : 'TERM';
  // A limit of 0 is none.
  if (limit === 0) return bound.waitFor(target);
  if (await endsWithin(process, target, limit)) return target.status ?? 0;
  const tell = async (sent: string) => {
    if (options.has('verbose')) await process.stderr.write(`timeout: sending signal ${sent} to command ‘${argv[0]}’\n`);
  };
  const send = (sent: SignalName) => {
    for (const each of options.has('foreground') ? [target] : familyOf(target)) each.signal(sent);
  };
  await tell(signal);
  send(name);
  send('CONT');
  if (grace > 0 && !(await endsWithin(process, target, grace))) {
    await tell('KILL');
    send('KILL');
    return (await bound.waitFor(target)) && 137;
  }
  const status = await bound.waitFor(target);
  if (name === 'KILL') return 137;
  return options.has('preserve') ? status : 124;
}
