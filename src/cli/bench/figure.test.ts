import { expect, onTestFinished, test, vi } from 'vitest';
import { againstBaseline, type Figure, isWithin, printFigures } from './figure';

const time = (name: string, value: number): Figure => ({ name, unit: 'ms', value, isCompared: true });
const verdicts = (figure: Figure, earlier: Figure) =>
  againstBaseline([figure], () => [earlier])
    .slice(1)
    .map(isWithin);

test('a time is compared with the same figure of the baseline, whatever counts its name has', () => {
  expect(verdicts(time('50 scenarios', 120), time('44 scenarios', 100))).toEqual([true]);
  expect(verdicts(time('50 scenarios', 150), time('44 scenarios', 100))).toEqual([false]);
});

test('a rate is worse when it is lower', () => {
  expect(verdicts({ ...time('idle', 60), atLeast: true }, time('idle', 100))).toEqual([false]);
  expect(verdicts({ ...time('idle', 200), atLeast: true }, time('idle', 100))).toEqual([true]);
});

test('a figure that the baseline lacks fails, rather than going unchecked', () => {
  expect(verdicts(time('fork', 1), time('save', 1))).toEqual([false]);
});

test('microseconds are not compared, until they add up to more than noise', () => {
  expect(verdicts(time('reset', 0.02), time('reset', 0.01))).toEqual([true]);
  expect(verdicts(time('reset', 0.2), time('reset', 0.01))).toEqual([false]);
});

function printed(figures: readonly Figure[]) {
  const write = vi.spyOn(process.stdout, 'write').mockClear().mockReturnValue(true);
  onTestFinished(() => write.mockRestore());

  const passes = printFigures(figures);
  return { passes, text: write.mock.calls.map(([line]) => line).join('') };
}

test('a missed goal is printed and passes, while a missed limit fails', () => {
  const ticket = { name: 'ticket', unit: '×', value: 1.4 };

  expect(printed([{ ...ticket, goal: 1.1 }])).toEqual({
    passes: true,
    text: '  ticket: 1.40 × (goal: at most 1.1, missed)\n',
  });
  expect(printed([{ ...ticket, goal: 1, atLeast: true }]).text).toContain('(goal: at least 1, met)');
  expect(printed([{ ...ticket, limit: 1.25 }])).toEqual({ passes: false, text: '! ticket: 1.40 × (at most 1.25)\n' });
});

test('a benchmark that measured nothing fails', () => {
  expect(printed([]).passes).toBe(false);
});

test.each([
  { now: 0.9, before: 0.1, atLeast: false, passes: true },
  { now: 1.1, before: 0.7, atLeast: false, passes: true },
  { now: 3, before: 2.9, atLeast: false, passes: true },
  { now: 2, before: 0.9, atLeast: false, passes: false },
  { now: 6, before: 2.9, atLeast: false, passes: false },
  { now: 0.5, before: 0.55, atLeast: true, passes: true },
  { now: 0.5, before: 1.2, atLeast: true, passes: false },
])('with a goal of 1 (at least: $atLeast), $now after $before passes: $passes', ({ now, before, atLeast, passes }) => {
  const power = (value: number): Figure => ({ name: 'power', unit: '', value, limit: 1, atLeast });
  const judged = againstBaseline([power(now)], () => [power(before)]);

  expect(judged).toMatchObject([{ value: now, goal: 1 }]);
  expect(judged.every(isWithin)).toBe(passes);
});

test('a missed goal that the baseline lacks is no regression', () => {
  const judged = againstBaseline([{ name: 'new', unit: '', value: 9, limit: 1 }], () => []);

  expect(judged.every(isWithin)).toBe(true);
});

test('the baseline is not measured for a goal that is met', () => {
  const measure = vi.fn(() => []);
  againstBaseline([{ name: 'power', unit: '', value: 0.5, limit: 1 }], measure);

  expect(measure).not.toHaveBeenCalled();
});
