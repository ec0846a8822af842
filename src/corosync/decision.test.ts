import { describe, expect, it } from 'vitest';
import type { QuorumSettings } from '../world/corosync';
import { decideQuorum, type QuorumInputs } from './decision';
import { quorumOptions } from './quorum-options';

/**
 * Decides quorum for a subset of the nodes 1 to `count`, which have one vote each and were in one partition until now.
 */
function verdict(
  count: number,
  members: number[],
  options: Partial<QuorumSettings> = {},
  more: Partial<QuorumInputs> = {},
): string {
  const { quorate, reason, votes, needed, expected } = decideQuorum({
    options: { ...quorumOptions(() => undefined, []), ...options },
    members,
    previous: Array.from({ length: count }, (_, at) => at + 1),
    memberVotes: members.length,
    deviceVotes: 0,
    expected: count,
    waiting: false,
    ends: { lowest: 1, highest: count },
    ...more,
  });
  return `${quorate ? 'yes' : 'no'} ${reason} ${votes}/${needed}/${expected}`;
}

it('quorum needs more than half of the expected votes', () => {
  expect([verdict(3, [1, 2]), verdict(3, [1]), verdict(4, [1, 2, 3]), verdict(4, [1, 2])]).toEqual([
    'yes majority 2/2/3',
    'no no-majority 1/2/3',
    'yes majority 3/3/4',
    'no no-majority 2/3/4',
  ]);
});

it("the quorum device's votes count, and more votes than expected raise the expectation", () => {
  expect(verdict(4, [3, 4], {}, { deviceVotes: 1, expected: 5 })).toBe('yes majority 3/3/5');
  expect(verdict(4, [1, 2, 3, 4], {}, { expected: 2 })).toBe('yes majority 4/3/4');
});

it('two_node lets one vote suffice, for up to two voters', () => {
  const twoNode = true;
  expect([verdict(2, [2], { twoNode }), verdict(2, [1, 2], { twoNode })]).toEqual([
    'yes two-node 1/1/2',
    'yes two-node 2/1/2',
  ]);
  expect(verdict(7, [1, 2, 3], { twoNode })).toBe('no no-majority 3/4/7');
  expect(verdict(7, [1, 2], { twoNode }, { deviceVotes: 1 })).toBe('no no-majority 3/4/7');
});

it('wait_for_all needs every vote', () => {
  const waiting = true;
  expect([verdict(3, [1, 2], {}, { waiting }), verdict(3, [1, 2, 3], {}, { waiting })]).toEqual([
    'no waiting 2/2/3',
    'yes majority 3/2/3',
  ]);
});

describe('auto_tie_breaker', () => {
  const tie = (node: QuorumSettings['autoTieBreakerNode']) => ({ autoTieBreaker: true, autoTieBreakerNode: node });

  it.each<[QuorumSettings['autoTieBreakerNode'], number[], number[]]>([
    ['lowest', [1, 3], [2, 4]],
    ['highest', [2, 4], [1, 3]],
    [
      [3, 1],
      [3, 4],
      [1, 2],
    ],
    [
      [3, 4],
      [3, 4],
      [1, 2],
    ],
    [
      [9, 2, 3],
      [1, 2],
      [3, 4],
    ],
  ])('with the node %j gives a tie to %j and not to %j', (node, winners, losers) => {
    expect([verdict(4, winners, tie(node)), verdict(4, losers, tie(node))]).toEqual([
      'yes tie-won 2/3/4',
      'no tie-lost 2/3/4',
    ]);
  });

  it('gives nothing to a half without any node of the list', () => {
    expect(verdict(4, [1, 2], tie([3]))).toBe('no tie-lost 2/3/4');
  });

  it('gives nothing to nodes that have never been quorate', () => {
    expect(verdict(4, [1, 2], tie('lowest'), { ends: null })).toBe('no tie-lost 2/3/4');
  });

  it('gives nothing to less than half, or beside a quorum device', () => {
    expect(verdict(4, [1], tie('lowest'), { previous: [1, 2] })).toBe('no no-majority 1/3/4');
    const device = { model: 'net', votes: 0, settings: {}, timeout: 1, syncTimeout: 1 };
    expect(verdict(4, [1, 2], { ...tie('lowest'), device })).toBe('no no-majority 2/3/4');
  });

  it('gives half of an odd cluster quorum only if those who left cannot have a majority', () => {
    expect(verdict(5, [1, 2], tie('lowest'))).toBe('no no-majority 2/3/5');
    expect(verdict(5, [1, 2], tie('lowest'), { previous: [1, 2, 3, 4] })).toBe('yes tie-won 2/3/5');
  });
});
