import type { Pcs } from './context';
import { PcsError } from './errors';
import type { Command } from './router';

/** A command that pcs 0.11 no longer has: says what stands in its place. */
export function replacedBy(...commands: readonly string[]): PcsError {
  const names = commands.map((name) => `'pcs ${name}'`).join(', ');
  return new PcsError(`This command has been replaced with ${names}. See 'man pcs' -> Changes in pcs-0.11.`);
}

/** `show` of resources or fence devices: its options, and a name behind it, decide what took its place. */
export function oldShow(section: 'resource' | 'stonith'): Command {
  const run = ({ options }: Pcs, args: readonly string[]): never => {
    if (options.has('--groups')) throw replacedBy('resource group list');
    throw replacedBy(`${section} ${options.has('--full') || args.length > 0 ? 'config' : 'status'}`);
  };
  return { run, options: 'any' };
}
