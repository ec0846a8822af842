import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ENVIRONMENT, unlessSame } from './play';
import { parseStart, starts } from './starts';
import type { Example, Output } from './transcript';

/** Only examples that start from a file can be recorded; the others need machines or a cluster. */
export const isRecordable = ({ start }: Example) => parseStart(start).name === 'file';

/** Runs an example with the real tools of the Debian system whose root directory is `root`. */
export function record(example: Example, root: string): Example {
  if (!isRecordable(example)) throw new Error(`"${example.title}" does not start from a file and cannot be recorded`);
  const folder = mkdtempSync(join(root, 'tmp', 'example-'));
  const type = (command: string): Output => {
    const line = `cd /tmp/${basename(folder)} && ${command}`;
    const { PATH } = process.env;
    const done = spawnSync('chroot', [root, 'bash', '--norc', '-c', line], {
      env: { PATH, ...ENVIRONMENT },
      encoding: 'utf8',
    });
    return { stdout: done.stdout, stderr: done.stderr, status: done.status ?? 1 };
  };
  try {
    for (const [, command] of starts.file?.typed ?? []) type(command);
    return { ...example, steps: example.steps.map((step) => ({ ...step, ...unlessSame(step, type(step.command)) })) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
