import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ENTRIES } from './contents';
import { TRACK } from './track';

const labs = TRACK.flatMap((stage) => stage.labs);

test('the track names each lab once', () => {
  expect([...new Set(labs)]).toEqual(labs);
});

test.each(labs)('%s has a challenge mode and ends with a test, as the track promises', (id) => {
  expect(readFileSync(`labs/${id}/lab.yaml`, 'utf8')).toMatch(/^(exam|promises):/m);
  expect(existsSync(`labs/${id}/challenge.en.md`)).toBe(true);
});

test.each(TRACK)('$title.en has the labs of one chapter in the course’s order', (stage) => {
  for (const entry of ENTRIES)
    expect(stage.labs.filter((id) => entry.labs.includes(id))).toEqual(
      entry.labs.filter((id) => stage.labs.includes(id)),
    );
});

test.each(['en', 'ko'])('no two of its labs have the same title (%s)', (language) => {
  const titles = labs.map((id) => readFileSync(`labs/${id}/${language}.md`, 'utf8').split('\n')[0]);
  expect([...new Set(titles)]).toEqual(titles);
});
