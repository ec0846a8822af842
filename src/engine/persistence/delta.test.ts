import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { applyDelta, deltaBetween } from './delta';

const stored = <T>(value: T): T => JSON.parse(JSON.stringify(value));

test('a stored delta gives the same JSON, with its fields in the same order', async () => {
  const text = fc.array(fc.constantFrom('a'.repeat(127), '😀'.repeat(64), 'b')).map((parts) => parts.join(''));
  const key = fc.constantFrom('a', 'b', '2', '10', '__proto__', 'constructor');
  const leaf = fc.oneof(text, fc.constantFrom(undefined, null, 1, 2, { shared: true }));
  const fields = (inner: fc.Arbitrary<unknown>) => fc.array(fc.tuple(key, inner)).map(Object.fromEntries);
  const value = fields(fc.oneof(leaf, fields(leaf), fc.array(fc.oneof(leaf, fields(leaf), fc.array(leaf)))));

  const property = fc.property(value, value, (before, after) => {
    const made = applyDelta(stored(before), stored(deltaBetween(before, after)));
    expect(JSON.stringify(made)).toBe(JSON.stringify(after));
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

test('a log that moves on and a file that grows cost only what is new', () => {
  const log = Array.from({ length: 2000 }, (_, line) => ({ line }));
  const file = 'text\n'.repeat(10_000);
  const delta = deltaBetween({ log, file }, { log: [...log.slice(1), { line: 2000 }], file: `${file}more\n` });

  expect(JSON.stringify(delta).length).toBeLessThan(400);
});
