import { gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { fetchCheckpoints } from '../../src/engine/steps/checkpoint-file';
import { packCheckpoints } from './pack-checkpoints';

const log = Array.from({ length: 20_000 }, (_, line) => `${(line * 48_271) % 65_521} 노드 \udc81`).join('\n');
const checkpoints = [0.6, 0.8, 1].map((share) => ({ log: log.slice(0, log.length * share) }));
const json = JSON.stringify(checkpoints);

test('a log that has grown is stored once, and the page reads every checkpoint back', async () => {
  const packed = packCheckpoints(json);
  expect(packed.length).toBeLessThan(gzipSync(json).length / 2);

  // A download that was cut short is repeated.
  const answers = [packed.subarray(0, -100), packed].map((bytes) => new Response(new Uint8Array(bytes)));
  vi.spyOn(globalThis, 'fetch').mockImplementation(async () => answers.shift() as Response);
  expect(await fetchCheckpoints('steps.bin')).toEqual(checkpoints);
});
