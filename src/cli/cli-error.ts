import { ClassFileError } from '../classroom/server/class-file-error';
import { ClusterError } from '../library/cluster-error';

/** A command-line error whose message is shown to the user without a stack trace. */
export class CliError extends Error {}

/** Prints an error that is meant for the user, and returns its exit status. Any other error is thrown again. */
export function reportCliError(error: unknown): number {
  if (!(error instanceof CliError || error instanceof ClusterError || error instanceof ClassFileError)) throw error;
  process.stderr.write(`quorate: ${error.message.trimEnd()}\n`);
  return 2;
}
