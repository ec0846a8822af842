import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { digests } from './digests';
import { md5 } from './md5';

const TEXTS = ['', 'x'.repeat(130), 'äöü', '한국어', '😀'.repeat(20), 'half a pair: \ud83d'];

test('md5 hashes the UTF-8 bytes of a text', () => {
  for (const text of TEXTS) expect(md5(text), text).toBe(createHash('md5').update(text).digest('hex'));
});

test.each(Object.entries(digests))('%s computes the hash that it is named for', (program, digest) => {
  for (const text of TEXTS)
    expect(digest(new TextEncoder().encode(text))).toBe(createHash(program.slice(0, -3)).update(text).digest('hex'));
});
