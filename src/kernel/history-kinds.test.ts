import { expect, test } from 'vitest';
import { matchesKind } from './history-kinds';

test('a pattern is one kind or a whole family', () => {
  expect(matchesKind('power.off', ['quorum.lost', 'power.off'])).toBe(true);
  expect(matchesKind('power.on', ['quorum.lost', 'power.off'])).toBe(false);
  expect(matchesKind('power.on', ['power.*'])).toBe(true);
  expect(matchesKind('pacemaker.dc', ['power.*'])).toBe(false);
});

test('a misspelt kind or family does not compile', () => {
  // @ts-expect-error
  expect(matchesKind('power.off', ['power.of'])).toBe(false);
  // @ts-expect-error
  expect(matchesKind('power.off', ['powr.*'])).toBe(false);
});
