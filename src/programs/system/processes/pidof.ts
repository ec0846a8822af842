import { processName } from '../../../machine/systemd/processes';
import type { Program } from '../../../shell/process';

export const pidof: Program = async (process) => {
  const args = process.argv.slice(1);
  const names = args.filter((arg) => !arg.startsWith('-')).map((name) => name.slice(name.lastIndexOf('/') + 1));
  const found = Object.values(process.machine.processes)
    .filter((record) => names.some((name) => processName(record) === name.slice(0, 15)))
    .map((record) => record.pid)
    .sort((a, b) => b - a);
  if (found.length === 0) return 1;
  await process.stdout.write(`${(args.includes('-s') ? found.slice(0, 1) : found).join(' ')}\n`);
  return 0;
};
