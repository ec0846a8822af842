import { wrap } from '../../kit/wrap';
import type { FenceFacts } from '../fence/facts';

const COLUMN = 24;
const WIDTH = 53;

function rows(entries: readonly (readonly [name: string, words: string])[]): string {
  return entries
    .flatMap(([name, words]) => {
      const lines = wrap(words, WIDTH);
      return (lines.length === 0 ? [''] : lines).map((line, at) =>
        `${at === 0 ? `  ${name}`.padEnd(COLUMN) : ' '.repeat(COLUMN)}${line}`.trimEnd(),
      );
    })
    .map((line) => `${line}\n`)
    .join('');
}

/** What `-h` prints, and every wrong call. */
export function usage(program: string, { options }: FenceFacts): string {
  const letters = options.map(({ synopsis, words }) => [synopsis, words] as const);
  const names = options
    .filter(({ key }) => key !== 'help' && key !== 'version')
    .map(({ key, words }) => [key, words] as const);
  return (
    `usage: ${program} [args]\n\nNOTE: reboot-action does not power on nodes that are powered off.\n\n${rows(letters)}\n` +
    'With no command line argument, arguments are read from standard input.\n' +
    `Arguments read from standard input take the form of:\n\n    arg1=value1\n    arg2=value2\n\n${rows(names)}\n`
  );
}
