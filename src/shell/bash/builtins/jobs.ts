import { jobLine, stateOf } from '../joblist';
import type { Shell } from '../shell';
import { jobOf } from './job-spec';

export async function jobs(shell: Shell, args: readonly string[]): Promise<number> {
  const letters = args.filter((arg) => /^-[lnprs]+$/.test(arg)).join('');
  const wanted = args.filter((arg) => !arg.startsWith('-'));
  let list = [...shell.jobs.all];
  if (wanted.length > 0) {
    list = [];
    for (const text of wanted) {
      const job = await jobOf(shell, 'jobs', text);
      if (!job) return 1;
      list.push(job);
    }
  }
  for (const job of list) {
    const state = stateOf(job);
    if (letters.includes('r') && state.kind !== 'running') continue;
    if (letters.includes('s') && state.kind !== 'stopped') continue;
    if (letters.includes('p')) await shell.print(`${job.processes[0]?.pid}\n`);
    else await shell.print(jobLine(shell.jobs, job, { pids: letters.includes('l'), directory: shell.process.cwd }));
    if (state.kind === 'done') shell.jobs.remove(job);
  }
  return 0;
}
