import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Check } from '../check';
import { byExitStatus } from '../runner';

const PRELOAD = resolve('tools/check/inputs/log-reads.cjs');

/** Makes a check report the paths below `root` that it reads, if it can be traced. */
export function traced(check: Check, root: string, scratch: string): Check {
  if (!check.isTraced) return check;

  const { setUp, judge = byExitStatus } = check;
  const log = join(scratch, `${randomUUID()}.reads`);

  return {
    ...check,
    setUp: async () => ({
      ...(await setUp?.()),
      NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --require ${JSON.stringify(PRELOAD)}`,
      QUORATE_READ_ROOT: realpathSync(root),
      QUORATE_READ_LOG: log,
    }),
    judge: (execution) => {
      const tally = judge(execution);
      const logged = existsSync(log) ? readFileSync(log, 'utf8').trim() : '';

      // Every check reads something, so an empty log means that the tracing didn't work.
      return { ...tally, reads: logged ? [...(tally.reads ?? []), ...logged.split('\n')] : undefined };
    },
  };
}
