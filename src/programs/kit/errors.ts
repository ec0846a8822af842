import type { Process, Program } from '../../shell/process';
import type { ParsedArgs } from './options';
import { type CommandSpec, program } from './program';

/**
 * Ends a command. `attempt` prints the message and a newline to standard error and returns `status` (default 1). An
 * empty message prints nothing.
 */
export class CommandError extends Error {
  override readonly name = 'CommandError';

  constructor(
    message = '',
    readonly status = 1,
  ) {
    super(message);
  }
}

export function refuse(message?: string, status?: number): never {
  throw new CommandError(message, status);
}

/**
 * Runs `work` and returns its exit status, or 0 if it returns none. A `CommandError` is printed and becomes the status;
 * other errors propagate.
 */
export async function attempt(process: Process, work: () => Promise<number | void>): Promise<number> {
  try {
    return (await work()) ?? 0;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    if (error.message !== '') await process.stderr.write(`${error.message}\n`);
    return error.status;
  }
}

/** Like `program`, but `run` may throw `CommandError`, usually through `refuse`. */
export function tool<K extends string>(
  call: CommandSpec<K>,
  run: (process: Process, given: ParsedArgs<K>) => Promise<number | void>,
): Program {
  return program(call, (process, given) => attempt(process, () => run(process, given)));
}
