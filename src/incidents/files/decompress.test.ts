import { gzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { bytesOf, concatenated } from '../../machine/bytes';
import { IncidentError } from '../problems';
import { gunzipped } from './decompress';

const rows = (count: number) =>
  Array.from({ length: count }, (_, at) => `${(at * at) % 9973} ${'ab'.repeat(at % 151)}\n`).join('');

function gunzip(packed: Uint8Array, step = packed.length): string {
  const chunks = Array.from({ length: Math.ceil(packed.length / step) }, (_, at) =>
    packed.subarray(at * step, (at + 1) * step),
  );
  const pieces = Array.from(gunzipped(chunks, 'log.gz'), (piece) => piece.slice());
  return new TextDecoder().decode(concatenated(pieces));
}

test.each([0, 1, 9] as const)('gzip of level %i is read, with several members and padding', (level) => {
  const texts = [0, 2, 3_000].map(rows);
  const members = texts.map((text) => gzipSync(bytesOf(text), { level, filename: 'log', mtime: 0 }));
  const packed = concatenated([...members, new Uint8Array(20)]);
  for (const step of [7, 4_096, packed.length]) expect(gunzip(packed, step)).toBe(texts.join(''));
});

test('gzip that is cut or changed anywhere in its data is refused', () => {
  const packed = gzipSync(bytesOf(rows(60)), { mtime: 0 });
  for (let at = 10; at < packed.length; at++) {
    expect(() => gunzip(packed.subarray(0, at))).toThrow(IncidentError);
    expect(() => gunzip(packed.map((byte, index) => (index === at ? ~byte : byte)))).toThrow(IncidentError);
  }
});
