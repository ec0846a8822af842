import { expect, test } from 'vitest';
import { checkHistory, type Operation } from './history';

const confirmed = (key: string): Operation => ({ kind: 'write', key, outcome: 'confirmed' });
const unanswered = (key: string): Operation => ({ kind: 'write', key, outcome: 'unknown' });
const refused = (key: string): Operation => ({ kind: 'write', key, outcome: 'refused', error: `no ${key}` });
const read = (...keys: string[]): Operation => ({ kind: 'read', keys });

test.each([
  ['all is read back', [confirmed('a'), confirmed('b'), read('b', 'a')], 2, []],
  ['a read comes before the write', [read(), confirmed('a')], 1, []],
  ['unconfirmed writes are missing', [unanswered('a'), refused('b'), read()], 0, []],
  ['one write is missing', [confirmed('a'), confirmed('b'), read('a', 'c')], 2, ['b']],
  ['a failback returns a write', [confirmed('a'), read(), read('a')], 1, ['a']],
  ['writes go missing one by one', [confirmed('a'), confirmed('b'), read('a'), read()], 2, ['a', 'b']],
])('what is lost if %s', (_, history, count, lost) => {
  expect(checkHistory(history)).toEqual({ confirmed: count, lost: lost.length, firstLost: lost[0] });
});

test.each([
  ['lasts', [confirmed('a'), refused('b'), refused('c'), read('a')], 'no c'],
  ['has passed', [confirmed('a'), refused('b'), confirmed('c')], undefined],
  ['was there from the start', [refused('a'), refused('b')], undefined],
])('whether a refusal counts that %s', (_, history, refusal) => {
  expect(checkHistory(history).refusal).toBe(refusal);
});

test('the first error is kept, although the session recovers', () => {
  const errors = ['stale', 'gone'].map((error): Operation => ({ kind: 'error', error }));
  expect(checkHistory([...errors, confirmed('a')]).interruption).toBe('stale');
});
