import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Figure } from '../src/cli/bench/figure';
import { RELEASE } from '../src/kernel/release';
import { npm } from '../tools/check/commands';

/** The limit for "no slower than the last release". A tighter one would measure noise. */
export const AS_QUICK = 1.25;

/** A time here and in the last release, and their ratio. No time counts as less than `shortest`. */
export function compared(name: string, own: number, earlier: number, limit: number, shortest = 0): Figure[] {
  return [
    { name, unit: 'ms', value: own },
    { name: `${name}, in the last release`, unit: 'ms', value: earlier },
    { name, unit: '× the last release', value: Math.max(own, shortest) / Math.max(earlier, shortest), limit },
  ];
}

/** The last row of the table of past releases. A release itself is compared with the one before it. */
function lastReleaseCommit(): string {
  const rows = [...readFileSync('docs/contributors/releasing.md', 'utf8').matchAll(/^\| ([\d.]+) \| `(\w+)` \|/gm)];
  const commit = rows.findLast(([, version]) => version !== RELEASE)?.[2];
  if (commit === undefined) throw new Error('docs/contributors/releasing.md lists no earlier release');
  return commit;
}

/** A built checkout of the last release. It is kept for the next run. */
export function lastRelease(): string {
  const commit = lastReleaseCommit();
  const folder = join(tmpdir(), `quorate-${commit}`);
  if (existsSync(join(folder, 'dist/index.html'))) return folder;

  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const commands = [
    ['git', 'clone', '--quiet', '--no-checkout', process.cwd(), '.'],
    ['git', 'checkout', '--quiet', commit],
    npm('ci', '--prefer-offline', '--no-audit'),
    npm('run', '-s', 'build'),
  ];
  for (const [program = '', ...args] of commands) execFileSync(program, args, { cwd: folder, stdio: ['ignore', 2, 2] });
  return folder;
}
