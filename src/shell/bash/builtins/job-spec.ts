import type { Job } from '../joblist';
import type { Shell } from '../shell';

/** Finds a job for `fg`, `bg`, … and says what is wrong with the specification. */
export async function jobOf(shell: Shell, name: string, specification: string | undefined): Promise<Job | null> {
  const found = shell.jobs.find(specification ?? '%+');
  if (found === 'ambiguous') {
    await shell.error(`${name}: ${specification}: ambiguous job spec`);
    return null;
  }
  if (found) return found;
  const byPid = /^\d+$/.test(specification ?? '') ? shell.jobs.ofPid(Number(specification)) : undefined;
  if (byPid) return byPid;
  await shell.error(`${name}: ${specification ?? 'current'}: no such job`);
  return null;
}
