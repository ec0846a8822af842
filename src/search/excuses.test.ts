import { describe, expect, test } from 'vitest';
import { excuseFor, unexcused } from './excuses';
import type { Harm } from './harm';
import type { Outcome } from './run';
import type { Action, SearchFault } from './schedule';
import { type ClusterSketch, sketchBaseline } from './testing';

const DOWN: Harm = { kind: 'stays-down', service: 'db' };
const NO_NODE: Harm = { kind: 'no-node-left' };
const SURVIVED: Outcome = { harms: [], quorate: ['a', 'b', 'c'] };
const FAILED: Outcome = { ...SURVIVED, harms: [DOWN] };
const PAIR = { nodes: ['a', 'b'] };
const LOSING_TWO_FAILS = { 'power-off a, power-off b': FAILED };

interface Situation {
  readonly cluster?: ClusterSketch;
  readonly harm?: Harm;
  readonly quorate?: string[];
  readonly waitsForAll?: boolean;
  /** How the faults end when they are spaced out. The cluster survives any others. */
  readonly trials?: Record<string, Outcome>;
}

function faultOf(text: string): SearchFault {
  const [kind, subject] = text.split(' ');
  if (kind === 'split') return { kind, sides: [['a'], ['b']] };
  return (kind === 'kill' ? { kind, resource: subject } : { kind, machine: subject }) as SearchFault;
}

const textOf = (fault: SearchFault) => ('machine' in fault ? `${fault.kind} ${fault.machine}` : fault.kind);

function excuse(faults: string, { cluster = {}, harm = DOWN, quorate = ['c'], waitsForAll, trials }: Situation) {
  const [one = '', two] = faults.split(', ');
  const first = faultOf(one);
  const actionOf = (text: string): Action => (text === 'repair' ? { kind: 'repair', of: first } : faultOf(text));
  return excuseFor({
    baseline: sketchBaseline(cluster),
    pair: { first, second: two ? actionOf(two) : undefined },
    outcome: { harms: [harm], quorate, waitsForAll },
    harm,
    trySpacedOut: async (losses) => trials?.[losses.map(textOf).join(', ')] ?? SURVIVED,
  });
}

type Row = [title: string, faults: string, Situation];

describe.each<[rule: string, excused: Row[], findings: Row[]]>([
  [
    'isolatedNodeWon',
    [['the isolated node has quorum', 'isolate a', { quorate: ['a'] }]],
    [
      ['another node has quorum', 'isolate a', {}],
      ['the isolation has ended', 'isolate a, repair', { quorate: ['a'] }],
    ],
  ],
  [
    'tooLittleLeft',
    [
      ['two of three nodes are hit', 'reset a, reset b', { quorate: [], trials: LOSING_TWO_FAILS }],
      ['every node is hit', 'reset a, reset b', { cluster: PAIR, harm: NO_NODE }],
      ['either side may lose a split', 'split, reset a', { cluster: PAIR, harm: NO_NODE }],
      ['a resource may die on any node', 'reset a, kill db', { quorate: [] }],
      ['the storage server is hit', 'reset a, reset b', { cluster: { storageServer: 'a' }, trials: LOSING_TWO_FAILS }],
      ['a replica is gone', 'power-off a, reset b', { cluster: { promoted: ['a'] }, trials: LOSING_TWO_FAILS }],
    ],
    [
      ['quorum has returned', 'reset a, reset b', { trials: LOSING_TWO_FAILS }],
      ['both replicas are back', 'reset a, reset b', { cluster: { promoted: ['a'] }, trials: LOSING_TWO_FAILS }],
      ['only wait_for_all blocks', 'reset a, reset b', { quorate: [], waitsForAll: true, trials: LOSING_TWO_FAILS }],
      ['a fence outage costs no node', 'reset a, fence-outage b', { quorate: [], trials: LOSING_TWO_FAILS }],
      ['nor does a reset of qnetd', 'reset a, quorum-device-reset b', { quorate: [], trials: LOSING_TWO_FAILS }],
      ['the minority is hit twice', 'isolate a, reset a', { quorate: [] }],
      ['a resource dies on one node', 'kill db', { quorate: [] }],
    ],
  ],
  [
    'oneFaultSuffices',
    [
      ['the first fault ends the service', 'reset a, reset b', { trials: { 'reset a': FAILED } }],
      ['the second fault does', 'reset a, reset b', { trials: { 'reset b': FAILED } }],
      ['one fault ends quorum', 'reset a, reset b', { trials: { 'reset b': { harms: [], quorate: [] } } }],
      ['a split ends the service', 'split', { trials: { split: FAILED } }],
    ],
    [
      ['it ends another service', 'reset a', { harm: { ...DOWN, service: 'web' }, trials: { 'reset a': FAILED } }],
      ['both sides of a split are fenced', 'split', { cluster: PAIR, harm: NO_NODE, trials: { split: FAILED } }],
    ],
  ],
  [
    'timingIrrelevant',
    [
      ...['power-off', 'isolate', 'link', 'storage-path', 'quorum-device'].map((kind): Row => {
        const faults = `${kind} a, power-off b`;
        return [`${kind} lasts`, faults, { trials: { [faults]: FAILED } }];
      }),
      ...['freeze', 'reset', 'corosync'].map((kind): Row => {
        const faults = `${kind} a, power-off b`;
        const trials = { [faults]: FAILED, [`${kind} a`]: { harms: [], quorate: ['b', 'c'] } };
        return [`the node stays out after ${kind}`, faults, { trials }];
      }),
    ],
    [
      ['the losses are survived apart', 'power-off a, power-off b', {}],
      ['the fenced node rejoins', 'freeze a, power-off b', { trials: { 'freeze a, power-off b': FAILED } }],
    ],
  ],
])('%s', (rule, excused, findings) => {
  test.each(excused)('applies: %s', async (_, faults, situation) => {
    expect(await excuse(faults, situation)).toBe(rule);
  });

  test.each(findings)('leaves a finding: %s', async (_, faults, situation) => {
    expect(await excuse(faults, situation)).toBeUndefined();
  });
});

test('only outages are ever excused', async () => {
  const machines = ['a', 'b'];
  const unsafe: Harm[] = [
    { kind: 'lost-writes', service: 'db', lost: 1, written: 2 },
    { kind: 'two-writers', what: 'sdb', machines },
    { kind: 'promoted-twice', what: 'db', machines },
    { kind: 'active-twice', what: 'db', machines },
  ];
  const outcome = { harms: [DOWN, NO_NODE, ...unsafe], quorate: ['a'] };
  expect(await unexcused(sketchBaseline({}), { first: faultOf('isolate a') }, outcome)).toEqual(unsafe);
});
