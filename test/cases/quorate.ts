// Runs the `quorate` command in the test's process, which has the simulator and its start worlds loaded already.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { main } from '../../src/cli/main';

export interface Output {
  readonly rc: number;
  readonly stdout: string;
  readonly stderr: string;
}

export async function outputOf(command: () => Promise<number>): Promise<Output> {
  const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const written = ({ mock }: typeof stdout) => mock.calls.map(([text]) => text).join('');
  try {
    const rc = await command();
    return { rc, stdout: written(stdout), stderr: written(stderr) };
  } finally {
    stdout.mockRestore();
    stderr.mockRestore();
  }
}

export const quorate = (...args: string[]): Promise<Output> => outputOf(() => main(args));

export const jsonLines = <Line>(text: string): Line[] =>
  text.split('\n').flatMap((line) => (line ? JSON.parse(line) : []));

/** A file that lasts until the end of the test. */
export function temporaryFile(name: string, content: string | Uint8Array): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-case-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/** Plays the lines of a transcript with `quorate run`, and returns an output for each. That of a pause or a fault is empty. */
export async function play(
  world: string,
  lines: readonly (string | object)[],
  ...options: string[]
): Promise<Output[]> {
  const transcript = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line))).join('\n');
  const { rc, stdout, stderr } = await quorate('run', '--world', world, ...options, temporaryFile('steps', transcript));
  expect(rc, stderr).toBe(0);

  const results = jsonLines<Partial<Output>>(stdout).filter((line) => !('danger' in line));
  expect(results).toHaveLength(lines.length);
  return results.map((result) => ({ rc: 0, stdout: '', stderr: '', ...result }));
}
