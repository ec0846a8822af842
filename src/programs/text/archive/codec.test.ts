import { describe, expect, it } from 'vitest';
import { seedRandom } from '../../../kernel/random';
import { bytesOf, textOf } from '../../../machine/bytes';
import { bzip2 } from './bzip2';
import { CodecError, unpackWith } from './codec';
import { xz } from './xz';

const TEXT = Array.from({ length: 40 }, (_, at) => `node${at % 7} is ${(at * at) % 11}${'!'.repeat(at % 9)}\n`).join(
  '',
);
const NOISE = Uint8Array.from({ length: 40_000 }, (_, at) => seedRandom(at)[0]);

describe.each([
  {
    codec: bzip2,
    real: 'QlpoOTFBWSZTWbZFRKUAAOFZgHwQYAB/IAYhiAAwAKMGmjFIgxAFGjIGjTI0ESoAGgaaaFUO7aW5mo5j5Pkw6I0YdK0+HJB+AFDtvxsfCzl9BPGmjZNhtSzksppvaqoK7hFmuCKoMo27hoULkBbMSDGJrE2bzr2GMGLBkGAQYsSDEi2ASoCXAJUBLAJYBPxdyRThQkLZFRKU',
  },
  {
    codec: xz,
    real: '/Td6WFoAAATm1rRGAgAhARYAAAB0L+Wj4AJNAI9dADcbyLBT+GwFEhxqEP9xduyvx10THarCg740BNLUepenaAj5ITjzQIiTGj/kKqwDXyK8KIqHhQouSYxPlsyCZTO63gs2oBGjFtr3zk9KiptwdOnmwFjcOG45IrGcxp03I/upBFwI/7ji9oGs6NY30+uuHKhwDeq8CGBjLkOnqqXrMFOZQFLVC1aQleirXIAAAAA4LTJjAf8mlgABqwHOBAAAqS11HLHEZ/sCAAAAAARZWg==',
  },
])('$codec.name', ({ codec, real }) => {
  it('reads what the real library has packed', () => {
    expect(textOf(unpackWith(codec, Buffer.from(real, 'base64')))).toBe(TEXT);
  });

  it('gives back what it has packed', () => {
    for (const bytes of [NOISE, ...['', 'a', 'abab', 'a'.repeat(1000), TEXT.repeat(200)].map(bytesOf)])
      expect(Buffer.compare(unpackWith(codec, codec.pack(bytes)), bytes)).toBe(0);
  });

  it('refuses what is cut off or changed', () => {
    const packed = codec.pack(bytesOf(TEXT));
    for (let at = 0; at < packed.length; at++) expect(() => unpackWith(codec, packed.slice(0, at))).toThrow(CodecError);
    expect(() => unpackWith(codec, packed.with(100, ~(packed[100] as number)))).toThrow(CodecError);
  });
});
