import type { Process } from '../../../shell/process';
import type { ParsedArgs } from '../../kit/options';

/** The result of one attempt at a transfer. */
export interface Outcome {
  /** curl's exit status. */
  readonly code: number;
  /** Null if no response arrived. */
  readonly httpStatus: number | null;
  readonly isRefused: boolean;
}

const TRANSIENT_STATUSES = [408, 429, 500, 502, 503, 504];
const LONGEST_WAIT_SECONDS = 600;
const COULD_NOT_RESOLVE = 6;
const TIMED_OUT = 28;

/** Why the attempt is worth repeating, in the words of curl's warning. */
function transientProblem({ code, httpStatus, isRefused }: Outcome, options: ParsedArgs): string | undefined {
  if (code === TIMED_OUT || code === COULD_NOT_RESOLVE) return ': timeout';
  if (isRefused && options.has('retry-connrefused')) return ': connection refused';
  if (httpStatus !== null && TRANSIENT_STATUSES.includes(httpStatus)) return ': HTTP error';
  return code !== 0 && options.has('retry-all-errors') ? '(retrying all errors)' : undefined;
}

/** Repeats a transfer as `--retry` asks. Without `--retry-delay`, the wait starts at one second and doubles. */
export async function withRetries(
  process: Process,
  options: ParsedArgs,
  transfer: () => Promise<Outcome>,
): Promise<number> {
  const delay = Number(options.value('retry-delay') ?? 0);
  const deadline =
    process.world.now + (Number(options.value('retry-max-time') ?? 0) * 1000 || Number.POSITIVE_INFINITY);
  let backoff = 1;
  for (let left = Number(options.value('retry') ?? 0); ; left--) {
    const outcome = await transfer();
    const problem = transientProblem(outcome, options);
    if (left === 0 || problem === undefined || process.world.now >= deadline) return outcome.code;
    const wait = delay || backoff;
    if (!options.has('s'))
      await process.stderr.write(`Warning: Problem ${problem}. Will retry in ${wait} seconds. ${left} retries left.\n`);
    await process.sleep(wait * 1000);
    backoff = Math.min(backoff * 2, LONGEST_WAIT_SECONDS);
  }
}
