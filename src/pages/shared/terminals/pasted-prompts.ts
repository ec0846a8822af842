import { ALL_NODES, promptOf } from '../../../authoring/guess/prompt';

const shortName = (host: string) => host.replace(/\..*/, '');

export const machineInPrompt = (line: string): string | undefined => promptOf(line)?.hosts.map(shortName)[0];

/** A note such as `[optional]` may stand before a prompt. A test such as `[ -f x ]` begins with a space. */
const NOTE = /^\s*(\[\p{L}[\p{L} ]*\]|\(\p{L}[\p{L} ]*\))/u;

const promptIn = (line: string) => promptOf(line) ?? promptOf(line.replace(NOTE, ''));

/**
 * The commands of a block that was copied with its prompts, such as `node1# `. If its lines are for different machines, those
 * for the others become comments. So do those for another in `group`, which gets the same block.
 * Text that doesn't begin with a prompt stays as it is.
 */
export function withoutPrompts(text: string, machine: string | undefined, group: readonly string[] = []): string {
  const lines = text.split(/\r\n|\r|\n/).map((line) => ({ line, prompted: promptIn(line) }));
  if (!lines.find(({ line }) => line.trim() !== '')?.prompted) return text;

  const isMixed = new Set(lines.flatMap(({ prompted }) => prompted?.hosts.join() || [])).size > 1;
  const isBinding = (hosts: readonly string[]) => isMixed || hosts.some((host) => group.includes(shortName(host)));
  const isHere = (host: string) => host === ALL_NODES || shortName(host) === machine;
  // A line without a prompt continues the command before it.
  let isElsewhere = false;

  return lines
    .map(({ line, prompted }) => {
      if (prompted)
        isElsewhere = isBinding(prompted.hosts) && prompted.hosts.length > 0 && !prompted.hosts.some(isHere);
      if (isElsewhere) return line.trim() === '' ? line : `# ${line}`;
      return prompted?.command ?? line;
    })
    .join('\n');
}
