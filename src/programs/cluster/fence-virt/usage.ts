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
  return `usage: ${program} [args]

Asks fence_virtd on the hypervisor to switch a virtual machine off or on.
To start a machine that is off, use the action on, not reboot.

${rows(letters)}
Pacemaker gives no options, but pipes in a name=value line for each setting.
These are also the names to use in "pcs stonith create":

${rows(names)}
`;
}
