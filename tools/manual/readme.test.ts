import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const REAL_LABS = 'docs/reference/real-labs.md';

/** That page is generated from the recordings, and has a test of its own. */
const SUMMARY = /^(\d+) of the (\d+) labs were played.*? (\d+) agree.*? (\d+) of them did/m;

const [, played, all, agreeing, uncorrected] = SUMMARY.exec(readFileSync(REAL_LABS, 'utf8')) ?? [];

test.each([
  { readme: 'README.md', counts: [played, all, agreeing, uncorrected] },
  { readme: 'README.ko.md', counts: [all, played, agreeing, uncorrected] },
])('$readme says how many labs were played on real software', ({ readme, counts }) => {
  const paragraphs = readFileSync(readme, 'utf8').split('\n');
  const paragraph = paragraphs.find((text) => text.includes(REAL_LABS));

  expect(paragraph?.match(/\d+/g)).toEqual(counts);
});
