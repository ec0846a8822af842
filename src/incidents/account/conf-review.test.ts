import { expect, test } from 'vitest';
import { parseCorosyncConf } from '../../corosync/config';
import { reviewConf } from './conf-review';

function review(nodes: number, ...options: string[]): string {
  const nodelist = `nodelist {\n${'node {\nname: a\n}\n'.repeat(nodes)}}`;
  const config = parseCorosyncConf(`${nodelist}\nquorum {\nprovider: corosync_votequorum\n${options.join('\n')}\n}\n`);

  return reviewConf(config)
    .map(({ text }) => text.en)
    .join('\n');
}

const DEVICE = 'device {\nmodel: net\nvotes: 1\n}';

test.each([
  [2, ['expected_votes: 5'], 'quorum needs 3 votes, but corosync.conf provides only 2'],
  [2, ['wait_for_al: 1'], 'almost like wait_for_all'],
  [2, ['two_node: 1', DEVICE], 'will not start'],
])('%i nodes with %j are a mistake', (nodes, options, told) => {
  expect(review(nodes, ...options)).toContain(told);
});

test.each([
  [3, []],
  [2, ['expected_votes: 3']],
  [1, ['expected_votes: 2', 'two_node: 1']],
  [2, ['expected_votes: 4', DEVICE]],
  [0, ['expected_votes: 3']],
])('%i nodes with %j can have quorum', (nodes, options) => {
  expect(review(nodes, ...options)).toBe('');
});
