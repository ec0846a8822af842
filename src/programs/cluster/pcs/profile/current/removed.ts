/** Commands that pcs 0.12 only answers with a pointer to its manual. */
import { PcsError } from '../../errors';
import type { Command } from '../../router';

function refusing(message: string): Command {
  const run = (): never => {
    throw new PcsError(`This command has been ${message}. See 'man pcs' -> Changes in pcs-0.12.`);
  };
  return { run, options: 'any' };
}

export const removed = refusing('removed');

export function replaced(...commands: readonly string[]): Command {
  return refusing(`replaced with ${commands.map((name) => `'pcs ${name}'`).join(', ')}`);
}
