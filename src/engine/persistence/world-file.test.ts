import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { RELEASE } from '../../kernel/release';
import { fakeWorld } from '../testing';
import { packWorld, unpackWorld } from './world-file';

test('a packed world unpacks, even after an editor has saved it with a BOM or as UTF-16', async () => {
  const text = JSON.stringify({ ...fakeWorld(), release: RELEASE });
  expect(await unpackWorld(new Uint8Array(packWorld(fakeWorld())))).toBe(text);
  expect(await unpackWorld(new TextEncoder().encode(`\ufeff${text}`))).toBe(text);
  expect(await unpackWorld(new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le')))).toBe(text);
});

test('a file that unpacks to gigabytes is refused, and a damaged one', async () => {
  const inner = new Uint8Array(gzipSync(new Uint8Array(200 * 1024 * 1024), { level: 1 }));
  await expect(unpackWorld(inner)).rejects.toThrow(/more than a world/);
  await expect(unpackWorld(new Uint8Array(packWorld(fakeWorld()).slice(0, -30)))).rejects.toThrow(/damaged/);
});
