import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { having, recordedSteps, running, TOOLS } from '../../test/conformance/outcomes/steps';
import { VERDICTS } from '../../test/conformance/outcomes/verdict';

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

const steps = recordedSteps();

/** The numbers of those table rows that have nothing but numbers after their first cell. */
function tableNumbers(text: string): number[][] {
  const rows = [...text.matchAll(/^\| [^|]+((?:\| [\d,]+ )+)\|$/gm)];
  return rows.map(([, cells = '']) =>
    cells
      .split('|')
      .slice(1)
      .map((cell) => Number(cell.replaceAll(',', ''))),
  );
}

test.each(['README.md', 'README.ko.md'])('%s has the counts of `npm run outcomes`', (readme) => {
  const groups = [...TOOLS.map((tool) => running(steps, tool)), steps];
  const counts = groups.map((group) => [group.length, having(group, 'wrong outcome').length]);

  expect(tableNumbers(readFileSync(readme, 'utf8'))).toEqual(counts);
});

test('the figures have the verdicts of `npm run outcomes`', () => {
  const [section = ''] = /^## Wrong outcomes$.*?^## /ms.exec(readFileSync('docs/figures.md', 'utf8')) ?? [];

  expect(tableNumbers(section)).toEqual(VERDICTS.map((verdict) => [having(steps, verdict).length]));
});
