import fc from 'fast-check';

/** Tries `count` random schedules. If one has violations or throws, it is shrunk and the error describes the smallest one. */
export async function checkSchedules<Schedule>(
  schedules: fc.Arbitrary<Schedule>,
  violationsOf: (schedule: Schedule) => Promise<readonly string[]>,
  seed: number,
  count: number,
): Promise<void> {
  const property = fc.asyncProperty(schedules, async (schedule) => {
    const violations = await violationsOf(schedule);
    if (violations.length > 0) throw new Error(violations.join('\n'));
  });
  // fast-check's bias would spend these few runs on the smallest schedules.
  const { failed, counterexample, errorInstance } = await fc.check(property, { seed, numRuns: count, unbiased: true });
  if (failed) throw new Error(`smallest schedule: ${JSON.stringify(counterexample?.[0])}`, { cause: errorInstance });
}
