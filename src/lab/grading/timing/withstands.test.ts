import { afterEach, expect, test, vi } from 'vitest';
import { baselineOf } from '../../../analysis/stress/baseline';
import { Explorer, type Trial } from '../../../search/explorer';
import { startWorld } from '../../worlds/worlds';
import { typed } from '../testing';
import { harmfulPair, searchFailure, sweepsOf } from './withstands';

const baseline = await baselineOf(await startWorld('after-practice-pair', 1));
const MOMENTS = [1000, 2000, 3000, 4000, 5000];

afterEach(() => vi.restoreAllMocks());

/** Searches a cluster that is harmless except at its last moment. */
async function searched(last: Partial<Trial>, momentsMax?: number) {
  vi.spyOn(Explorer.prototype, 'recovery').mockResolvedValue({
    moments: [0, ...MOMENTS],
    passes: [[0], MOMENTS],
    checkpointAt: () => undefined,
  });
  const { mock } = vi.spyOn(Explorer.prototype, 'try').mockImplementation(async (_, atMs) => ({
    atMs,
    harms: [],
    excused: [],
    end: 'played',
    ...(atMs === MOMENTS.at(-1) && last),
  }));

  const pair = {
    first: { kind: 'power-off', machine: 'node1' },
    second: { kind: 'power-off', machine: 'node2' },
  } as const;
  const plan = [0, 1].map((pass) => ({ ...pair, pass }));
  const failure = await harmfulPair(plan, baseline, baseline.world.now, undefined, momentsMax);
  return { failure, times: mock.calls.map(([, atMs]) => atMs) };
}

test.each<[Partial<Trial>, boolean]>([
  [{}, true],
  [{ excused: [{ kind: 'no-node-left' }] }, true],
  [{ harms: [{ kind: 'no-node-left' }] }, false],
  [{ end: 'unfinished' }, false],
])('with %j at the last moment, the cluster withstands the faults: %s', async (last, expected) => {
  const { failure, times } = await searched(last);
  expect(failure === null).toBe(expected);
  expect(times).toEqual([0, ...MOMENTS]);
});

test('a harmless search passes nothing under a setting that is not simulated', async () => {
  await searched({});
  const edit = "sed -i '/^totem/a heartbeat_failures_allowed: 3' /etc/corosync/corosync.conf";
  const world = await typed(baseline.world, `${edit}; pcs cluster sync; pcs cluster reload corosync`);
  const kinds = ['link', 'reset'] as const;
  expect((await searchFailure(kinds, world))?.reason.en).toContain('heartbeat_failures_allowed');
  expect(await searchFailure(kinds, baseline.world)).toBeNull();
});

test('a limited search spans the whole recovery', async () => {
  expect((await searched({}, 3)).times).toEqual([0, 1000, 3000, 5000]);
});

test('the two kinds are tried in their order, without luck or the finest pass; a split counts as a link', () => {
  const sweeps = sweepsOf(['link', 'reset'], baseline);
  const kinds = sweeps.map(({ first, second, pass }) => `${first.kind} ${second?.kind ?? 'alone'} ${pass}`);
  expect(new Set(kinds)).toEqual(new Set(['split alone 0', 'split reset 0', 'split reset 1']));
  expect(sweeps.filter(({ chance }) => chance)).toEqual([]);
});
