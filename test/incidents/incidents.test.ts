import { expect, test } from 'vitest';
import { judge, storyOf } from './check';
import { expectTrueAccount } from './expect-true';
import { generate } from './generate';

// All three are on one cluster, which is built once.
test.each([2, 22, 84])('the account of generated incident %i is true', expectTrueAccount);

test('a DC that boots without quorum does not show its peer fenced', () => expectTrueAccount(880203));

test('a split that a stalled node notices only when it wakes is one incident', async () => {
  const story = await storyOf(await generate(6052), 'report');
  const causes = story?.summary.filter(({ topic }) => topic === 'cause');

  expect(causes).toHaveLength(1);
  expect(causes?.[0]?.statements.at(-1)?.text.en).toContain('may have been a split brain');
});

test('the judge notices an account whose times are wrong', async () => {
  const incident = await generate(84);
  const story = await storyOf(incident, 'report');
  const later = { ...incident, history: incident.history.map((entry) => ({ ...entry, time: entry.time + 8_000 })) };
  const verdict = story && judge(later, story);
  expect(verdict?.falseEvents.length).toBeGreaterThan(0);
  expect(verdict?.falseOutages.length).toBeGreaterThan(0);
});
