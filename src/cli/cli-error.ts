/** A command-line error whose message is shown to the user without a stack trace. */
export class CliError extends Error {}

/** Prints a CliError and returns its exit status. Any other error is thrown again. */
export function reportCliError(error: unknown): number {
  if (!(error instanceof CliError)) throw error;
  process.stderr.write(`quorate: ${error.message.trimEnd()}\n`);
  return 2;
}
