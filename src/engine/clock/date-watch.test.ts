import { afterEach, expect, test, vi } from 'vitest';
import { DateWatch } from './date-watch';

const MINUTE_MS = 60_000;
afterEach(() => vi.restoreAllMocks());

test.each([
  { what: 'set back', jump: -20, passed: Number.NaN, shift: -20 },
  { what: 'corrected by nine hours, offline', jump: 540, passed: Number.NaN, shift: 540 },
  { what: 'set forward', jump: 40, passed: 0, shift: 40 },
  { what: 'asleep', jump: 40, passed: 40, shift: 0 },
  { what: 'corrected on waking', jump: 40, passed: 10, shift: 30 },
  { what: 'asleep or set forward, offline', jump: 40, passed: Number.NaN, shift: 0 },
])('a computer that was $what moves a deadline by $shift minutes', async ({ jump, passed, shift }) => {
  const date = vi.spyOn(Date, 'now').mockReturnValue(0);
  vi.spyOn(performance, 'now').mockReturnValue(0);
  const reference = vi.fn(async () => 0);
  const shifts: number[] = [];
  const watch = new DateWatch((ms) => shifts.push(ms / MINUTE_MS), reference);
  await new Promise(setImmediate);

  date.mockReturnValue(jump * MINUTE_MS);
  reference.mockResolvedValue(passed * MINUTE_MS);
  while (!watch.check()) await new Promise(setImmediate);

  expect(shifts).toEqual(shift === 0 ? [] : [shift]);
});
