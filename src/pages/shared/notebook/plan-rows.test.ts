import { expect, test } from 'vitest';
import { readExplicit } from '../../../authoring/explicit/read';
import { stepsAround } from './plan-rows';

const { cells } = readExplicit(
  [
    '- First `touch a`<!-- sh web1 -->',
    '  and wait.',
    '- Second:',
    '',
    '```sh web1\ntouch b\n```',
    '',
    '```sh web2\ntouch c\n```',
    '',
    'The end.',
  ].join('\n'),
);

test('a block that a correction has split still counts as one', () => {
  expect(stepsAround(cells, 2).map(({ text }) => text)).toEqual(['touch b', 'touch c']);
});
