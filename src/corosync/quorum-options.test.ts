import { expect, it } from 'vitest';
import {
  configuredVotes,
  optionLookup,
  quorumOptions,
  quorumRefusal,
  quorumWarnings,
  votesAtStart,
} from './quorum-options';

type Options = Readonly<Record<string, string>>;

const given = (options: Options) =>
  optionLookup(
    Object.entries({ provider: 'corosync_votequorum', ...options }).map(([key, value]) => ({
      key: `quorum.${key}`,
      value,
    })),
  );
const nodes = (count: number, votes = 1) => Array.from({ length: count }, () => ({ votes }));

const TIE = { auto_tie_breaker: '1' };
const DEVICE = { 'device.model': 'net' };

it('without options, only a majority counts', () => {
  expect(quorumOptions(given({}), nodes(4))).toEqual({
    provider: 'corosync_votequorum',
    expectedVotes: null,
    twoNode: false,
    waitForAll: false,
    autoTieBreaker: false,
    autoTieBreakerNode: 'lowest',
    lastManStanding: false,
    lastManStandingWindow: 10_000,
    allowDownscale: false,
    device: null,
  });
});

it.each<[Options, number, object]>([
  [{ provider: 'other' }, 2, { provider: 'other' }],
  [{ two_node: '1' }, 2, { twoNode: true, waitForAll: true }],
  [{ two_node: '1', wait_for_all: '0' }, 2, { twoNode: true, waitForAll: false }],
  [{ two_node: '1', ...TIE }, 2, { twoNode: false, autoTieBreaker: true }],
  [
    { two_node: '1', ...TIE, auto_tie_breaker_node: 'best' },
    2,
    { twoNode: true, autoTieBreaker: false, autoTieBreakerNode: 'lowest' },
  ],
  [TIE, 3, { autoTieBreaker: false }],
  [{ ...TIE, wait_for_all: '1' }, 3, { autoTieBreaker: true }],
  [{ ...TIE, auto_tie_breaker_node: 'highest' }, 4, { autoTieBreakerNode: 'highest' }],
  [{ ...TIE, auto_tie_breaker_node: ' 102  3 ' }, 4, { autoTieBreakerNode: [102, 3] }],
  ...['', '1 x', '0', '01', '1x'].map((text): [Options, number, object] => [
    { ...TIE, auto_tie_breaker_node: text },
    4,
    { autoTieBreaker: false },
  ]),
  [
    { last_man_standing: '1', last_man_standing_window: '500' },
    4,
    { lastManStanding: true, lastManStandingWindow: 500 },
  ],
  [{ expected_votes: '12', allow_downscale: '1' }, 4, { expectedVotes: 12, allowDownscale: true }],
  [{ expected_votes: '-3', last_man_standing_window: '5s' }, 4, { expectedVotes: null, lastManStandingWindow: 10_000 }],
  [DEVICE, 4, { device: { model: 'net', votes: 3, timeout: 10_000, syncTimeout: 30_000 } }],
  [
    { ...DEVICE, 'device.votes': '1', 'device.timeout': '7', 'device.sync_timeout': '9' },
    4,
    { device: { votes: 1, timeout: 7, syncTimeout: 9 } },
  ],
])('%j on %d nodes means %j', (options, count, settings) => {
  expect(quorumOptions(given(options), nodes(count))).toMatchObject(settings);
});

it.each<[Options, number]>([
  [{}, 6],
  [{ expected_votes: '4' }, 4],
  [{ expected_votes: '4', allow_downscale: '1' }, 6],
  [{ expected_votes: '9', allow_downscale: '1' }, 9],
  [{ ...DEVICE, 'device.votes': '1' }, 7],
])('with %j, three nodes of two votes expect %d', (options, votes) => {
  expect(configuredVotes(quorumOptions(given(options), nodes(3, 2)), nodes(3, 2))).toBe(votes);
});

// As corosync 3.1.7 showed on a node that started alone.
it.each<[Options, number, number]>([
  [{ ...DEVICE, 'device.votes': '1' }, 2, 2],
  [{ ...DEVICE, 'device.votes': '1' }, 4, 4],
  [{ ...DEVICE, 'device.votes': '2' }, 3, 3],
  [DEVICE, 2, 3],
  [DEVICE, 4, 7],
])('with %j, one of %d nodes expects %d votes at its start', (options, count, votes) => {
  expect(votesAtStart(quorumOptions(given(options), nodes(count)), nodes(count))).toBe(votes);
});

it.each<[Options, { votes: number }[], string | null]>([
  [{}, [], 'nodelist or quorum.expected_votes must be configured!'],
  [{ provider: 'other' }, [], null],
  [{ expected_votes: '3' }, [], null],
  [DEVICE, nodes(2), null],
  [{ ...DEVICE, two_node: '1' }, nodes(2), 'two_node and quorum device cannot be configured at the same time!'],
  [{ ...DEVICE, ...TIE }, nodes(2), 'quorum.device is not compatible with auto_tie_breaker'],
  [{ ...DEVICE, last_man_standing: '1' }, nodes(2), 'quorum.device is not compatible with last_man_standing'],
  [
    { ...DEVICE, expected_votes: '3' },
    nodes(2),
    'quorum.device.votes must be specified when quorum.expected_votes is set',
  ],
  [DEVICE, [{ votes: 1 }, { votes: 2 }], 'quorum.device.votes must be specified when not all nodes votes 1'],
  [{ ...DEVICE, 'device.votes': '1' }, nodes(2, 2), null],
  [
    { ...DEVICE, 'device.votes': '2', expected_votes: '3' },
    nodes(2),
    'quorum.device.votes is too high or expected_votes is too low',
  ],
  [{ ...DEVICE, 'device.votes': '1', expected_votes: '3' }, nodes(2), null],
  [{ ...DEVICE, 'device.votes': '0', expected_votes: '1' }, nodes(1), null],
  [
    { ...TIE, last_man_standing: '1' },
    nodes(3),
    'auto_tie_breaker & last_man_standing not available in odd sized cluster',
  ],
  [{ ...TIE, last_man_standing: '1' }, nodes(4), null],
  [{ ...TIE, last_man_standing: '1', wait_for_all: '1' }, nodes(3), null],
  [TIE, nodes(3), null],
  [{ last_man_standing: '1' }, nodes(3), null],
])('%j with the nodes %j is refused with %j', (options, members, refusal) => {
  expect(quorumRefusal(given(options), members)).toBe(refusal);
});

it.each<[Options, number, RegExp]>([
  [{}, 3, /^$/],
  [{ ...TIE, auto_tie_breaker_node: '1 2' }, 4, /^$/],
  [{ auto_tie_breaker_node: '1' }, 4, /^warning: auto_tie_breaker_node: is meaningless.*$/],
  [{ ...TIE, auto_tie_breaker_node: 'best' }, 4, /^warning: auto_tie_breaker_nodes is not valid.* is disabled$/],
  [
    { ...TIE, two_node: '1' },
    2,
    /^critical: two_node and auto_tie_breaker .*\ncritical: two_node has been disabled.*$/,
  ],
  [TIE, 3, /^critical: .* odd number of nodes\.\ncritical: wait_for_all needs .*\ncritical: .* has been disabled.*$/],
  [{ ...TIE, last_man_standing: '1' }, 3, /^(critical: .+\n){4}critical: .* corosync will fail to start.*$/],
])('%j on %d nodes is remarked on with %s', (options, count, remarks) => {
  const lines = quorumWarnings(given(options), nodes(count)).map(({ priority, text }) => `${priority}: ${text}`);
  expect(lines.join('\n')).toMatch(remarks);
});
