import { processName } from '../../../machine/systemd/processes';
import type { Program } from '../../../shell/process';
import { matching, withCriteria } from './matching';

export const pgrep: Program = (process) =>
  withCriteria(process, 'pgrep', async (options) => {
    const found = matching(process, options);
    if (options.has('count')) {
      await process.stdout.write(`${found.length}\n`);
      return found.length > 0 ? 0 : 1;
    }
    const lines = found.map((record) => {
      if (options.has('list-full')) return `${record.pid} ${record.command}`;
      return options.has('list-name') ? `${record.pid} ${processName(record)}` : String(record.pid);
    });
    if (lines.length > 0) await process.stdout.write(`${lines.join(options.value('delimiter') ?? '\n')}\n`);
    return found.length > 0 ? 0 : 1;
  });
