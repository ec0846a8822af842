import type { Shell } from './shell';

/** PS4 with its first character repeated for each level of subshells. */
export function tracePrefix(shell: Shell): string {
  const prefix = shell.vars.get('PS4') ?? '+ ';
  return prefix.slice(0, 1).repeat(shell.subshellLevel) + prefix;
}

/** A line of `set -x` goes to the descriptor in BASH_XTRACEFD if that is open, else to the error stream. */
export async function writeTrace(shell: Shell, text: string): Promise<void> {
  const descriptor = shell.vars.get('BASH_XTRACEFD');
  const file = descriptor ? shell.running.fds.get(Number(descriptor)) : undefined;
  if (file) await file.write(shell.process, text);
  else await shell.writeError(text);
}
