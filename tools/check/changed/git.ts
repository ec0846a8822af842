import { execFileSync } from 'node:child_process';

function gitPaths(command: string, ...args: string[]): string[] {
  const output = execFileSync('git', [command, '-z', ...args], {
    encoding: 'utf8',
    stdio: 'pipe',
    maxBuffer: Infinity,
  });
  return output.split('\0').filter((path) => path !== '');
}

/** The files that git tracks or would track, below some paths or everywhere. Some may have been deleted. */
export const projectFiles = (...paths: string[]): string[] =>
  gitPaths('ls-files', '--cached', '--others', '--exclude-standard', '--', ...paths);

/** The files that were edited, added or deleted since this branch left a commit, whether committed or not. */
export const changedSince = (commit: string): string[] => [
  ...gitPaths('diff', '--name-only', '--no-renames', '--merge-base', commit, '--'),
  ...gitPaths('ls-files', '--others', '--exclude-standard'),
];
