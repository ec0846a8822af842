import { expect, test } from 'vitest';
import { packBzip2 } from './pack';
import { sortedRotations } from './rotations';
import { unpackBzip2 } from './unpack';

test('sorts the rotations of every short text over three letters', () => {
  for (let code = 1; code < 3 ** 8; code++) {
    const text = code.toString(3).slice(1) || '0';
    const rotation = (start: number) => text.slice(start) + text.slice(0, start);
    const found = [...sortedRotations(new TextEncoder().encode(text))].map(rotation);
    expect(found.join()).toBe(
      Array.from(text, (_, start) => rotation(start))
        .sort()
        .join(),
    );
  }
});

test.each([0, 1, 300, 250_000])('unpacks the %i bytes that it packed', (length) => {
  const bytes = Uint8Array.from({ length }, (_, at) => (at % 1000 < 300 ? 7 : Math.imul(at, at * 2654435761) >>> 24));
  expect(Buffer.from(unpackBzip2(packBzip2(bytes), () => {})).equals(bytes)).toBe(true);
});
