import { expect } from 'vitest';
import { judge, storyOf } from './check';
import { judgeExcerpts } from './excerpts';
import { generate } from './generate';

export async function expectTrueExcerpts(seed: number, rounds: number): Promise<void> {
  const verdicts = await judgeExcerpts(await generate(seed), rounds);
  expect(verdicts.filter(({ falsehoods }) => falsehoods.length > 0)).toEqual([]);
}

export async function expectTrueAccount(seed: number): Promise<void> {
  const incident = await generate(seed);
  for (const { how, falsehoods } of await judgeExcerpts(incident))
    expect(falsehoods, `${incident.what}, ${how}`).toEqual([]);
  for (const sources of ['report', 'logs'] as const) {
    const story = await storyOf(incident, sources);
    // A fault that the cluster never notices leaves nothing in its logs.
    if (!story && sources === 'logs') continue;
    const verdict = story && judge(incident, story);
    expect(verdict, `${incident.what}, from the ${sources}`).toMatchObject({ falseEvents: [], falseOutages: [] });
    if (sources === 'report')
      expect(verdict).toMatchObject({ missedOutages: [], cause: expect.not.stringMatching('missed') });
  }
}
