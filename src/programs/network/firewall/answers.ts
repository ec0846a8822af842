import type { Process } from '../../../shell/process';
import type { ParsedArgs } from '../../kit/options';
import { UsageError } from '../../kit/options';
import { codes, type FirewallError } from './errors';

export const USAGE = "usage: 'firewall-cmd --help' for usage information or see firewall-cmd(1) man page\n";

/** Options that say how others are meant. */
export const MODIFIERS = new Set(
  'permanent zone policy timeout quiet verbose service ipset type family option'.split(' '),
);

/** On a terminal errors are bright red. */
export async function printError(process: Process, text: string): Promise<void> {
  await process.stderr.write(process.stderr.isTerminal ? `\u001b[91m${text}\u001b[00m\n` : `${text}\n`);
}

export async function success(process: Process, args: ParsedArgs): Promise<number> {
  if (!args.has('quiet')) await process.stdout.write('success\n');
  return 0;
}

export async function notRunning(process: Process): Promise<number> {
  await printError(process, 'FirewallD is not running');
  return codes.NOT_RUNNING;
}

export function needsPermanent(args: ParsedArgs): void {
  if (!args.has('permanent')) throw new UsageError(`${USAGE}Option can be used only with --permanent.`);
}

export async function report(
  process: Process,
  args: ParsedArgs,
  changes: number,
  warnings: readonly FirewallError[],
  errors: readonly FirewallError[],
): Promise<number> {
  for (const warning of warnings) await process.stderr.write(`Warning: ${warning.message}\n`);
  for (const error of errors) await printError(process, `Error: ${error.message}`);
  if (changes === 0 && warnings.length === 0) {
    const different = new Set(errors.map((error) => error.code));
    const first = errors[0];
    return first && different.size === 1 ? codes[first.code] : 254;
  }
  return success(process, args);
}
