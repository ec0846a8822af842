/**
 * These shorten the test runs; the command that users get sets no flags.
 *
 * The simulator is much code that is all rather hot, and by default a quarter of the processor time goes into optimizing it.
 * V8's middle compiler is good enough for all but the hottest functions. Another major version may not know the flag.
 */
export const V8_FLAGS = process.versions.v8.startsWith('14.') ? ['--invocation-count-for-turbofan=60000'] : [];
