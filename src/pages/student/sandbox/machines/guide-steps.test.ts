import { expect, test } from 'vitest';
import { guideSteps } from './guide-steps';

const COMMAND = '```sh a\ndate\n```\n';

test('sections are steps', () => {
  const { overview, steps } = guideSteps(`# Title\n## One\n${COMMAND}## Two\n${COMMAND}`);
  expect(overview).toHaveLength(1);
  expect(steps.map(({ title }) => title)).toEqual(['One', 'Two']);
});

test('without headings, a step ends after its commands and their output', () => {
  const { steps } = guideSteps(`First.\n${COMMAND}${COMMAND}~~~\nMonday\n~~~\nThen.\n${COMMAND}`);
  expect(steps.map(({ blocks }) => blocks.map(({ kind }) => kind).join(' '))).toEqual([
    'html command command html',
    'html command',
  ]);
});
