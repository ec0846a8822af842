import type { Job } from '../joblist';
import type { Shell } from '../shell';
import { jobOf } from './job-spec';

export async function disown(shell: Shell, args: readonly string[]): Promise<number> {
  const wanted = args.filter((arg) => !arg.startsWith('-'));
  const letters = args.filter((arg) => arg.startsWith('-')).join('');
  const targets: Job[] = [];
  if (wanted.length > 0) {
    for (const text of wanted) {
      const job = await jobOf(shell, 'disown', text);
      if (!job) return 1;
      targets.push(job);
    }
  } else if (letters.includes('a') || letters.includes('r')) targets.push(...shell.jobs.all);
  else {
    const job = await jobOf(shell, 'disown', undefined);
    if (!job) return 1;
    targets.push(job);
  }
  for (const job of targets) {
    if (letters.includes('h')) job.keep = true;
    else shell.jobs.remove(job);
  }
  return 0;
}
