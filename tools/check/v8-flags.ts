/**
 * These shorten the test runs; the command that users get sets no flags.
 *
 * V8 11 (Node 20) has no compiler between its quickest and its best. The simulator is much code that is all rather hot, and
 * by default a quarter of the processor time goes into optimizing it. Later versions have one, and other flags.
 */
export const V8_FLAGS = process.versions.v8.startsWith('11.')
  ? [
      '--interrupt-budget=200000',
      '--max-inlined-bytecode-size=60',
      '--max-inlined-bytecode-size-cumulative=200',
      '--no-turbo-loop-peeling',
    ]
  : [];
