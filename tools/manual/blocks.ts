/** Does with a code block of the manual what its reader would do. */

import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { Fence } from './pages';

/** The real cluster's report that the engineer's tutorial has its reader copy. */
export const SAMPLE_REPORT = 'test/recordings/troubles/reports/failed-stop/failed-stop.tar.bz2';

const PRELUDE = 'set -e; quorate() { node "$QUORATE" "$@"; }';

/** A block of the `quorate` command. Those with `npm` build or change the checkout, so they are only checked to exist. */
export const isRunnable = ({ language, text }: Fence): boolean => language === 'sh' && /(^|\| )quorate /m.test(text);

/** Saves or runs a block in `cwd`, and returns its output. Throws if it exits with another status than the block states. */
export function playBlock(fence: Fence, cwd: string): string {
  const { file } = fence.settings;
  if (file) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), fence.text);
  }
  if (fence.text.includes(SAMPLE_REPORT)) copyFileSync(SAMPLE_REPORT, join(cwd, basename(SAMPLE_REPORT)));
  if (!isRunnable(fence)) return '';

  const env = { ...process.env, QUORATE: resolve('bin/quorate.mjs') };
  const { status, stdout, stderr } = spawnSync('bash', ['-c', `${PRELUDE}\n${fence.text}`], {
    cwd,
    env,
    encoding: 'utf8',
  });
  const expected = Number(/# exits with (\d)/.exec(fence.text)?.[1] ?? 0);
  if (status !== expected) throw new Error(`${fence.text}exited with ${status}, not ${expected}\n${stdout}${stderr}`);
  return stdout;
}
