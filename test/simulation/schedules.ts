import * as fc from 'fast-check';

/** Tries `count` random schedules. If one has violations or throws, it is shrunk and the error describes the smallest one. */
export async function checkSchedules<Schedule>(
  schedules: fc.Arbitrary<Schedule>,
  violationsOf: (schedule: Schedule) => Promise<readonly string[]>,
  seed: number,
  count: number,
): Promise<void> {
  const property = fc.property(schedules, async (schedule) => {
    const violations = await violationsOf(schedule);
    if (violations.length > 0) throw new Error(violations.join('\n'));
  });
  // fast-check's bias would spend these few runs on the smallest schedules.
  await fc.assert(property, { seed, numRuns: count, plugins: [fc.unbiased()] });
}
