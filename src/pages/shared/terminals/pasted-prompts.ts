import { ALL_NODES, promptOf } from '../../../authoring/guess/prompt';

/**
 * The commands of a block that was copied with its prompts, such as `node1# `. If its lines are for different machines, those
 * for the others become comments. Text that doesn't begin with a prompt stays as it is.
 */
export function withoutPrompts(text: string, machine: string): string {
  const lines = text.split(/\r\n|\r|\n/).map((line) => ({ line, prompted: promptOf(line) }));
  if (!lines.find(({ line }) => line.trim() !== '')?.prompted) return text;

  const isMixed = new Set(lines.flatMap(({ prompted }) => prompted?.hosts.join() || [])).size > 1;
  const isHere = (host: string) => host === ALL_NODES || host.split('.')[0] === machine;
  // A line without a prompt continues the command before it.
  let isElsewhere = false;

  return lines
    .map(({ line, prompted }) => {
      if (prompted) isElsewhere = isMixed && prompted.hosts.length > 0 && !prompted.hosts.some(isHere);
      if (isElsewhere) return line.trim() === '' ? line : `# ${line}`;
      return prompted?.command ?? line;
    })
    .join('\n');
}
