import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ENVIRONMENT, unlessSame } from './play';
import { starts } from './starts';
import type { Example, Output } from './transcript';

/**
 * Types an example in a Debian system (`/`, or the folder of one: its root) that has the real tools. Only examples that
 * begin with a file can be recorded so; others need a cluster.
 */
export function record(example: Example, root: string): Example {
  if (example.start !== 'file') return example;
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
