import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { publish } from './publish.mjs';

let folder = '';
const at = (name: string) => join(folder, name);

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  writeFileSync(at('unfinished'), 'ours');
});

afterEach(() => rmSync(folder, { recursive: true }));

test('a rename that is refused is tried again', async () => {
  const published = publish(at('unfinished'), at('later/world'));
  mkdirSync(at('later'));
  await published;
  expect(readFileSync(at('later/world'), 'utf8')).toBe('ours');
});

test('the file of a faster run is not replaced, and nothing is left beside it', async () => {
  writeFileSync(at('world'), 'theirs');
  await publish(at('unfinished'), at('world'));
  expect(readFileSync(at('world'), 'utf8')).toBe('theirs');
  expect(readdirSync(folder)).toEqual(['world']);
});
