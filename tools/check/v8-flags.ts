const BY_MAJOR_VERSION = new Map([
  // Node 20 has no compiler between its quickest and its best, so the best must do less.
  [
    11,
    [
      '--interrupt-budget=200000',
      '--max-inlined-bytecode-size=60',
      '--max-inlined-bytecode-size-cumulative=200',
      '--no-turbo-loop-peeling',
    ],
  ],
  // Node 24 and 26 have one, which is good enough for all but the hottest functions.
  [13, ['--invocation-count-for-turbofan=60000']],
  [14, ['--invocation-count-for-turbofan=60000']],
]);

/**
 * These shorten the test runs; the command that users get sets no flags.
 *
 * The simulator is much code that is all rather hot, and by default a quarter of the processor time goes into optimizing it.
 */
export const V8_FLAGS = BY_MAJOR_VERSION.get(Number.parseInt(process.versions.v8, 10)) ?? [];
