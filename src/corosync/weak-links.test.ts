import { describe, expect, it } from 'vitest';
import { seedRandom } from '../kernel/random';
import { addFault, type LinkFaultRequest } from '../network/faults';
import { statsOf } from './cmap';
import type { CorosyncMachine } from './nodes';
import { clusterConf, clusterWorld, TestCluster } from './testcluster';

const pair = new TestCluster(clusterWorld(2)).up();

const secondLink = (node: number): [string, string][] => [['ring1_addr', `node${node}-b`]];
const twoLinks = new TestCluster(clusterWorld(2, clusterConf(2, [['two_node', '1']], [], secondLink))).up();

/** Weakens the link of a running pair, and returns what node1 logs within some seconds. */
function weakened(fault: LinkFaultRequest, seconds: number, cluster = pair) {
  const test = new TestCluster(cluster.world);
  const since = test.now;
  test.kernel.transact((world) =>
    addFault(world, { network: 'internal', from: 'node1', to: 'node2', verdict: 'delay', ...fault }),
  );
  test.run(seconds * 1000);
  return { test, log: test.journal('node1', since).join('\n') };
}

const count = (log: string, pattern: RegExp) => log.match(pattern)?.length ?? 0;

const timersOf = ({ world }: TestCluster) => world.queue.filter(({ type }) => type.startsWith('corosync.'));

describe('a slow link', () => {
  it('goes unnoticed and keeps no timer while the answers to pings stay close enough together', () => {
    const { test, log } = weakened({ delayMs: 300 }, 60);
    expect(log).toBe('');
    expect(timersOf(test)).toEqual([]);
  });

  it('goes down once when a longer delay sets in, and then holds', () => {
    const { test, log } = weakened({ delayMs: 600 }, 120);
    expect(log.match(/link: 0 is (down|up)/g)).toEqual(['link: 0 is down', 'link: 0 is up']);
    expect(test.corosync('node1').quorum.members).toEqual([1, 2]);
  });

  it('costs three nodes the one at either of its ends', () => {
    const trio = new TestCluster(clusterWorld(3)).up();
    const outcomes = new Set<string>();

    for (let seed = 1; seed <= 8; seed++) {
      trio.kernel.transact((world) => void Object.assign(world, { random: seedRandom(seed) }));
      const { test } = weakened({ delayMs: 2000 }, 30, trio);
      outcomes.add(test.corosync('node3').quorum.members.join(' '));
    }
    expect(outcomes).toEqual(new Set(['1 3', '2 3']));
  });

  it('leaves its highest average latency in the statistics', () => {
    const { test } = weakened({ delayMs: 300 }, 60);
    test.heal();
    test.run(60_000);

    const stats = statsOf(test.world, test.machine('node1') as CorosyncMachine);
    const latency = (name: string) => Number(stats.get(`stats.knet.node2.link0.latency_${name}`)?.value);
    expect(latency('min')).toBe(300);
    expect(latency('ave')).toBeLessThan(300_000);
    expect(latency('max')).toBeGreaterThan(500_000);
  });

  it('stays down if a round trip takes longer than the timeout of pings', () => {
    const { test, log } = weakened({ delayMs: 900 }, 60);
    expect(log).not.toContain('is up');
    expect(test.corosync('node1').quorum.members).toEqual([1]);
  });
});

describe('outages of 0.3 s', () => {
  it('cost a pair its token now and then, but never a member', () => {
    const { log } = weakened({ verdict: 'drop', flaps: { downMs: 300, upMs: 5000 } }, 300);
    expect(count(log, /A processor failed/g)).toBeGreaterThan(0);
    expect(log).not.toContain('left');
  });
});

describe('a lossy link', () => {
  it('seldom costs the token if it has a good one beside it', () => {
    const { log } = weakened({ lossPercent: 40 }, 1200, twoLinks);
    expect(count(log, /is down/g)).toBeGreaterThan(100);
    expect(count(log, /A processor failed/g)).toBeLessThan(24);
  });

  it('goes down about every ten seconds at 10 %, as the recorded one did', () => {
    const downs = weakened({ lossPercent: 10 }, 600).log.match(/is down/g) ?? [];
    expect(downs.length).toBeGreaterThan(40);
    expect(downs.length).toBeLessThan(70);
  });

  it.each([5, 20, 40, 90])('leaves a whole ring without timers once a loss of %i percent ends', (lossPercent) => {
    for (let seconds = 5; seconds < 40; seconds += 3) {
      const { test } = weakened({ lossPercent }, seconds);
      test.heal();
      test.run(30_000);

      for (const name of ['node1', 'node2']) expect(test.corosync(name).quorum.members).toEqual([1, 2]);
      expect(test.corosync('node1').totem).toMatchObject({ state: 'operational', synchronizing: false });
      expect(timersOf(test)).toEqual([]);
    }
  });
});
