import { boundProcess } from '../../../shell/bound';
import type { Program } from '../../../shell/process';

export const setsid: Program = async (process) => {
  const argv = process.argv.slice(1).filter((word, index) => index > 0 || !/^-[cfw]+$/.test(word));
  if (argv.length === 0) {
    await process.stderr.write("setsid: no command specified\nTry 'setsid --help' for more information.\n");
    return 1;
  }
  const bound = boundProcess(process);
  const child = bound.running.table.spawn(bound.running, argv, { tty: null, group: 'new' });
  if (child.kind === 'failed') {
    await process.stderr.write(`setsid: failed to execute ${argv[0]}: No such file or directory\n`);
    return child.status;
  }
  return bound.waitFor(child.process);
};
