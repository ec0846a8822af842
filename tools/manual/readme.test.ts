import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { having, recordedSteps, running, TOOLS } from '../../test/conformance/outcomes/steps';
import { VERDICTS } from '../../test/conformance/outcomes/verdict';

const REAL_LABS = 'docs/reference/real-labs.md';

/** That page is generated from the recordings, and has a test of its own. */
const SUMMARY = /^(\d+) of the (\d+) labs were played.*? (\d+) agree.*? (\d+) of them did/m;

const [, played, all, agreeing, uncorrected] = SUMMARY.exec(readFileSync(REAL_LABS, 'utf8')) ?? [];

/** The numbers in the paragraph that has this link. */
function numbersBeside(link: string, readme: string): number[] | undefined {
  const paragraphs = readFileSync(readme, 'utf8').split('\n');
  const paragraph = paragraphs.find((text) => text.includes(link));
  return paragraph?.match(/\d[\d,]*/g)?.map((number) => Number(number.replaceAll(',', '')));
}

test.each([
  { readme: 'README.md', counts: [played, all, agreeing, uncorrected] },
  { readme: 'README.ko.md', counts: [all, played, agreeing, uncorrected] },
])('$readme says how many labs were played on real software', ({ readme, counts }) => {
  expect(numbersBeside(REAL_LABS, readme)).toEqual(counts.map(Number));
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

const totalsOf = (group: typeof steps) => [group.length, having(group, 'wrong outcome').length];

test.each(['README.md', 'README.ko.md'])('%s has the totals of `npm run outcomes`', (readme) => {
  expect(numbersBeside('docs/figures.md#wrong-outcomes', readme)).toEqual(totalsOf(steps));
});

test('the figures have the counts of `npm run outcomes`', () => {
  const [section = ''] = /^## Wrong outcomes$.*?^## /ms.exec(readFileSync('docs/figures.md', 'utf8')) ?? [];
  const byTool = [...TOOLS.map((tool) => running(steps, tool)), steps].map(totalsOf);
  const byVerdict = VERDICTS.map((verdict) => [having(steps, verdict).length]);

  expect(tableNumbers(section)).toEqual([...byTool, ...byVerdict]);
});
