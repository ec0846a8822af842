import type { Process, Program } from '../../shell/process';
import type { Given } from './options';
import { type Call, program } from './program';

/** A program gives up: what it says on standard error, without the last newline, and its exit status. */
export class Refusal extends Error {
  override readonly name = 'Refusal';

  constructor(
    message = '',
    readonly status = 1,
  ) {
    super(message);
  }
}

export function refuse(message?: string, status?: number): never {
  throw new Refusal(message, status);
}

/** Does a piece of work and gives its exit status: 0 where it names none, that of its refusal where it ends in one. */
export async function attempt(process: Process, work: () => Promise<number | void>): Promise<number> {
  try {
    return (await work()) ?? 0;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    if (error.message !== '') await process.stderr.write(`${error.message}\n`);
    return error.status;
  }
}

/** A program that reads its options first, and may refuse at any depth. */
export function tool<K extends string>(
  call: Call<K>,
  run: (process: Process, given: Given<K>) => Promise<number | void>,
): Program {
  return program(call, (process, given) => attempt(process, () => run(process, given)));
}
