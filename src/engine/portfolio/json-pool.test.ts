import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { JsonPool, readPool } from './json-pool';

test('any JSON comes back byte for byte, and a shared part is stored once', async () => {
  const shared = `needle\t1\t\n${'x'.repeat(500)}`;
  const property = fc.property(fc.jsonValue(), fc.jsonValue(), (a, b) => {
    const texts = [{ a, shared }, [shared, [b, shared]], b].map((value) => JSON.stringify(value));
    const pool = new JsonPool();
    const lines = texts.map((text) => pool.add(text));
    expect(lines.map((line) => readPool(pool.text, 1e6)[line])).toEqual(texts);
    expect(pool.text.match(/needle/g)).toHaveLength(1);
  });
  await fc.assert(property, { seed: 1 });
});

test('a pool that refers to itself or grows without bounds is refused', () => {
  expect(() => readPool('[\t0\t]', 1e6)).toThrow(RangeError);
  const doubling = Array.from({ length: 20 }, (_, at) => `[\t${at}\t,\t${at}\t]`);
  expect(() => readPool(['1', ...doubling].join('\n'), 1e6)).toThrow(RangeError);
});
