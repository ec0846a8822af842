import { logTo } from '../../../machine/log';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { optionList, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { priorityOf } from './priorities';

const catOptions = optionList(
  '-h, --help',
  '--version',
  '-t, --identifier=NAME',
  '-p, --priority=LEVEL',
  unsimulated('--stderr-priority=LEVEL', '--level-prefix=BOOL'),
);

/** A stream whose lines go to the journal. */
function journal(process: Process, identifier: string, priority: number) {
  let rest = '';
  return {
    isTerminal: false,
    async write(text: string) {
      const lines = (rest + text).split('\n');
      rest = lines.pop() ?? '';
      if (lines.length === 0) return;
      process.transact((world, machine) => {
        for (const message of lines) logTo(world, machine, { identifier, pid: process.pid, priority, message });
      });
    },
  };
}

/** `systemd-cat`: a command, or standard input, writes to the journal. */
export const systemdCat = program(
  {
    options: catOptions,
    order: 'first',
    answers: {
      version: 'systemd 252\n',
      help: 'systemd-cat [OPTIONS...] COMMAND...\n\nLogs what a command prints, or what is piped in, for journalctl to show.\n',
    },
  },
  async (process, given) => {
    const level = given.value('priority') ?? 'info';
    const priority = priorityOf(level);
    if (priority === undefined) refuse('Failed to parse priority value.');
    const stream = journal(process, given.value('identifier') ?? given.operands[0] ?? 'cat', priority);
    if (given.operands.length > 0) return process.run(given.operands, { stdout: stream, stderr: stream });
    for (let text = await process.stdin.read(); text !== null; text = await process.stdin.read())
      await stream.write(text);
    return 0;
  },
);
