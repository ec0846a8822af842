import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { ROOT } from '../build/graph';
import type { Command } from '../check/check';

/** Returns the command's output, and throws if it fails. */
export const run = ([program, ...args]: Command, cwd: string): string =>
  execFileSync(program, args, { cwd, encoding: 'utf8' });

export function verify(claim: string, holds: boolean): void {
  if (!holds) throw new Error(`not true: ${claim}`);
  console.log(`ok   ${claim}`);
}

/** Makes a repository in `folder` of the sources as they are now, committed or not, and returns its path. */
export function snapshotRepository(folder: string): string {
  const repository = join(folder, 'quorate.git');
  run(['git', 'init', '--quiet', '--bare', repository], folder);
  const git = (...args: string[]) => run(['git', '--git-dir', repository, '--work-tree', ROOT, ...args], ROOT);
  git('add', '--all');
  git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message', 'Sources');
  return repository;
}

/** The address that a starting server prints. */
export function addressIn(output: Readable): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = '';
    output.on('data', (bytes) => {
      text += bytes;
      const [address] = /http:\/\/(localhost|127\.0\.0\.1):\d+\//.exec(stripVTControlCharacters(text)) ?? [];
      if (address) resolve(address);
    });
    output.on('end', () => reject(new Error(`the server did not start:\n${text}`)));
  });
}

export async function verifyPage(address: string): Promise<void> {
  verify('the page is served', (await (await fetch(address)).text()).includes('<title>Quorate'));
}
