import { expect, test } from 'vitest';
import { parseSections } from '../../shared/markdown/blocks';
import { withoutTitle } from './without-title';

const BODY = 'Why.\n## A\nDo it.\n';

test.each([
  ['Fence race', 'Fence race'],
  ['Q&A: "`sbd`"', 'Q&A: "sbd"'],
  ['펜스 레이스', '펜스 레이스'],
  ['Urgent: no access', undefined],
])('the heading %s goes', (heading, title) => {
  expect(withoutTitle(parseSections(`# ${heading}\n${BODY}`), title)).toEqual(parseSections(BODY));
});

test('a heading that says something else stays, and so does one that is a step', () => {
  for (const text of [`# Week 3\n${BODY}`, `# Lab\n<!-- goals: a -->\n${BODY}`])
    expect(withoutTitle(parseSections(text), 'Lab')).toEqual(parseSections(text));
});
