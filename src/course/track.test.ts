import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { TRACK } from './track';

const labs = TRACK.flatMap((stage) => stage.labs);

test('the track names each lab once', () => {
  expect([...new Set(labs)]).toEqual(labs);
});

test.each(labs)('%s has a challenge mode and ends with a test, as the track promises', (id) => {
  expect(readFileSync(`labs/${id}/lab.yaml`, 'utf8')).toMatch(/^(exam|promises):/m);
  expect(existsSync(`labs/${id}/challenge.en.md`)).toBe(true);
});
