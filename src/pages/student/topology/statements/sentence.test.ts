import { expect, test } from 'vitest';
import type { Issue } from '../../../../analysis/health/state';
import type { PublicView } from '../../../../engine/view';
import type { Account } from '../../../../views/account/account-view';
import { copyOn, numbered, ordersView } from '../orders/testing';
import { clusterView, nodeNames, resourceOn } from '../testing';
import { headlineOf } from './details';
import { dataWarningOf, sentenceOf } from './sentence';

const trio = clusterView(nodeNames(3));

function serving(issues: Issue[], part: Partial<PublicView> = {}): PublicView {
  const state = issues.length > 0 ? 'degraded' : 'healthy';
  const health = { state, violations: [], up: ['web'], down: [], issues } as const;
  return {
    ...trio,
    resources: { web: resourceOn('node2', 'web') },
    health,
    serviceCheck: { isAnswered: true, lacks: [] },
    ...part,
  };
}

const FAILOVER: Account = {
  fault: null,
  from: 0,
  to: 9000,
  phases: [],
  fencings: [{ by: 'node2', target: 'node1', state: 'done', time: 5000 }],
  misses: [],
  departed: ['node1'],
  failovers: [{ service: 'web', from: 'node1', to: 'node2' }],
  outages: [{ from: 0, to: 9000 }],
  down: [],
  harms: [],
  outcome: 'recovered',
  isSuperseded: false,
};

const titleOf = (view: PublicView) => sentenceOf(view, 'en').title;

function afterLoss(now: number, part: Partial<PublicView> = {}): PublicView {
  const lost = numbered(1, 2, { state: 'lost', loss: { time: 0, how: 'discarded', machine: 'node2' } });
  return serving([], { orders: ordersView(lost, [copyOn('node2', [])]), clock: { ...trio.clock, now }, ...part });
}

test('an earlier loss yields to a later fault, and is never called healthy', () => {
  expect(titleOf(afterLoss(10_000, { account: { ...FAILOVER, from: 1000 } }))).toContain('took over');
  expect(sentenceOf(afterLoss(3_600_000), 'en')).toEqual({ tone: 'plain', title: '2 confirmed orders are lost' });
  expect(headlineOf(afterLoss(3_600_000), 'en').title).not.toContain('healthy');
});

test('lost orders are the sentence of a cluster that is otherwise healthy, unless its verdict is withheld', () => {
  const view = afterLoss(0);

  expect(sentenceOf(view, 'en')).toEqual({ tone: 'danger', title: '2 confirmed orders are lost' });
  expect(headlineOf(view, 'en').tone).toBe('danger');
  expect(titleOf({ ...view, health: { ...view.health, state: 'withheld' } })).not.toContain('lost');
});

test.each<[string, Partial<Account>, RegExp]>([
  ['the service left the fenced node', {}, /^node1 was fenced, and node2 took over/],
  ['it left another node', { failovers: [{ service: 'web', from: 'node3', to: 'node2' }] }, /^node2 took over/],
  ['it was back before the fencing', { outages: [{ from: 0, to: 4000 }] }, /^node2 took over/],
])('a fencing and a takeover are joined only if one led to the other: %s', (_, part, expected) => {
  expect(titleOf(serving([], { account: { ...FAILOVER, ...part } }))).toMatch(expected);
});

test('disabled fencing outranks a standby where there is data to protect', () => {
  const issues: Issue[] = [{ kind: 'standby', node: 'node3' }, { kind: 'fencing-off' }];
  const disk = copyOn('node1', [], { kind: 'shared', users: [{ machine: 'node2', cached: [] }] });

  expect(titleOf(serving(issues, { orders: ordersView([], [disk]) }))).toContain('fencing is disabled');
  expect(titleOf(serving(issues))).toContain('standby');
});

test('harm to data is a warning wherever the picture is out of sight, and a failover is not', () => {
  const harms = [{ kind: 'mounted-twice', subject: 'sdb', from: 0, to: 9000 }] as const;

  expect(dataWarningOf(serving([], { account: { ...FAILOVER, harms } }), 'en')).toContain('check the data');
  expect(dataWarningOf(serving([], { account: FAILOVER }), 'en')).toBeUndefined();
});

test('the harm of a recent fault outranks the news of a later one', () => {
  const harms = [{ kind: 'mounted-twice', subject: 'sdb', from: 0, to: 9000 }] as const;
  const after = (earlier: Account) =>
    titleOf(serving([], { account: FAILOVER, accounts: { present: [earlier, FAILOVER], other: [] } }));

  expect(after({ ...FAILOVER, harms })).toContain('check the data');
  expect(after({ ...FAILOVER, harms, isSuperseded: true })).toContain('took over');
});

test('while failovers are being tried, the sentence says what is known without them', () => {
  const healthy = serving([]);
  const health = { ...healthy.health, state: 'checking' } as const;
  const sites = [{ site: 'lab', fencing: null, tickets: [], remotes: [] }];

  expect(titleOf({ ...healthy, health, sites })).toBe('The service answers');
  expect(titleOf({ ...healthy, health, sites: [] })).toBe('The cluster is being checked…');
});
