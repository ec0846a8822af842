import { expect, test } from 'vitest';
import { tinyLab } from '../testing';
import { unlockedTrials } from './stages';

const examOf = (staged: boolean) =>
  tinyLab(undefined, {
    staged,
    tolerated: 'all',
    customers: { order: 'http://10.0.0.1/?item=ORDER', list: 'http://10.0.0.1/' },
    promises: [...'abcd'].map((id) => ({ id, keepsOrders: true, under: ['kill'] })),
  }).exam;

/** A capital letter is a disaster that was survived. */
const resultsOf = (letters: string) =>
  [...letters].map((letter) => ({ id: letter.toLowerCase(), verdict: /[A-Z]/.test(letter) ? 'passed' : 'failed' }));

const unlocked = (staged: boolean, earlier: string, now: string) =>
  unlockedTrials(examOf(staged), resultsOf(earlier), resultsOf(now))
    .map(({ id }) => id)
    .join('');

test.each([
  ['the first is open from the start', '', '', 'a'],
  ['a cross opens nothing', '', 'a', 'a'],
  ['each tick opens the next', '', 'AB', 'abc'],
  ['what was reached stays open', 'ABc', 'a', 'abc'],
  ['the open one alone is not enough', 'ABc', 'Ca', 'abc'],
  ['all that were reached must be survived again', 'ABc', 'CAB', 'abcd'],
])('%s', (_, earlier, now, expected) => {
  expect(unlocked(true, earlier, now)).toBe(expected);
});

test('without stages, all are open', () => {
  expect(unlocked(false, '', '')).toBe('abcd');
});
