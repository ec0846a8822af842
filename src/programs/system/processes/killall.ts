import { findUser } from '../../../machine/accounts';
import { processName } from '../../../machine/systemd/processes';
import type { Program } from '../../../shell/process';
import { findSignal } from '../../../shell/signals';
import { BoundedRegExp } from '../../../text/regex/bounded-regexp';
import { failWith } from '../../kit/errors';
import { harmless, optionList } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { confirm } from './confirm';
import { sender, takeSignal } from './signals';

export const killall: Program = async (process) => {
  const { signal, rest } = takeSignal(process.argv.slice(1));
  const options = await readCommandLine(process, {
    options: optionList(
      '-q, --quiet',
      '-s, --signal=VALUE',
      '-v, --verbose',
      '-w, --wait',
      harmless('-e, --exact'),
      '-r, --regexp',
      '-u, --user=VALUE',
      '-i, --interactive',
    ),
    usage: 'Usage: killall [OPTION]... [--] NAME...\n',
    argv: ['killall', ...rest],
  });
  if (typeof options === 'number') return options;
  const userName = options.value('user');
  const user = userName === undefined ? undefined : findUser(process.machine, userName);
  if (userName !== undefined && !user) return failWith(process, `Cannot find user ${userName}`);
  if (options.operands.length === 0 && !user)
    return failWith(
      process,
      'Usage: killall [OPTION]... [--] NAME...\n       killall -l, --list\n       killall -V, --version',
    );
  const name = findSignal(options.value('signal') ?? '')?.name ?? signal ?? 'TERM';
  const send = sender(process);
  let status = 0;
  const pids: number[] = [];
  for (const operand of options.operands.length > 0 ? options.operands : ['']) {
    const base = operand.slice(operand.lastIndexOf('/') + 1);
    const test = options.has('regexp') ? new BoundedRegExp(base) : null;
    const records = Object.values(process.machine.processes).filter((record) => {
      const command = processName(record);
      if (record.pid === process.pid || (user && record.uid !== user.uid)) return false;
      return options.operands.length === 0 || (test ? test.test(command) : command === base.slice(0, 15));
    });
    if (records.length === 0) {
      if (!options.has('quiet') && operand !== '') await process.stderr.write(`${operand}: no process found\n`);
      status = 1;
    }
    for (const record of records) {
      const question = `${name === 'TERM' ? 'Kill' : 'Signal'} ${processName(record)}(${record.pid})`;
      if (options.has('interactive') && !(await confirm(process, question))) continue;
      // The process may have ended during the question.
      const problem = (options.has('interactive') ? sender(process) : send)(record.pid, name);
      if (problem !== null) {
        await process.stderr.write(`${operand}(${record.pid}): ${problem}\n`);
        status = 1;
      } else {
        pids.push(record.pid);
        if (options.has('verbose'))
          await process.stderr.write(`Killed ${operand}(${record.pid}) with signal ${findSignal(name)?.number}\n`);
      }
    }
  }
  if (options.has('wait')) {
    await process.until((world) => {
      const processes = world.machines[process.machineName]?.processes ?? {};
      return pids.every((pid) => processes[pid] === undefined) || undefined;
    });
  }
  return pids.length === 0 ? 1 : status;
};
