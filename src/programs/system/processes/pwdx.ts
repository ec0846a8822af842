import { entryOf } from '../../../kernel/records';
import type { Program } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';

const PWDX_USAGE = `
Usage:
 pwdx [options] pid...

Options:
 -h, --help     show the help
 -V, --version  show the version

For more details see pwdx(1).
`;

/** pwdx: in which directory a process works. */
export const pwdx: Program = program(
  {
    options: optionList('-h, --help', '-V, --version'),
    usage: PWDX_USAGE,
    answers: { help: PWDX_USAGE, version: 'pwdx from procps-ng 3.3.17\n' },
  },
  async (process, { operands }) => {
    if (operands.length === 0) {
      await process.stderr.write(PWDX_USAGE);
      return 1;
    }
    let status = 0;
    for (const operand of operands) {
      const pid = operand.replace(/^\/proc\//, '');
      if (!/^\d+$/.test(pid)) refuse(`pwdx: invalid process id: ${operand}`);
      const record = entryOf(process.machine.processes, pid);
      const isOurs = record && (process.credentials.uid === 0 || process.credentials.uid === record.uid);
      if (isOurs) await process.stdout.write(`${operand}: ${record.cwd ?? '/'}\n`);
      else {
        await process.stderr.write(`${operand}: ${record ? 'Permission denied' : 'No such process'}\n`);
        status = 1;
      }
    }
    return status;
  },
);
