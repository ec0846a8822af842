/** A command-line error whose message is shown to the user without a stack trace. */
export class CliError extends Error {}
