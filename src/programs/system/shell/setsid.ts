import { boundProcess } from '../../../shell/bound';
import type { Program } from '../../../shell/process';
import { harmless, optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { reportMissing } from './run';

export const setsid: Program = (process) =>
  withOptions(
    process,
    optionList('-f, --fork', '-w, --wait', harmless('-c, --ctty')),
    async (given) => {
      const argv = given.operands;
      if (argv.length === 0) {
        await process.stderr.write("setsid: no command specified\nTry 'setsid --help' for more information.\n");
        return 1;
      }
      const bound = boundProcess(process);
      const child = bound.running.table.spawn(bound.running, argv, { tty: null, group: 'new' });
      if (child.kind === 'failed') {
        if (child.status === 127)
          await reportMissing(process, argv[0] ?? '', `failed to execute ${argv[0]}: No such file or directory`);
        else await process.stderr.write(`setsid: failed to execute: ${child.message}\n`);
        return child.status;
      }
      return given.has('fork') && !given.has('wait') ? 0 : bound.waitFor(child.process);
    },
    { stopAtOperand: true },
  );
