import { describe, expect, it } from 'vitest';
import { addFault, type LinkFaultRequest } from '../network/faults';
import { clusterWorld, TestCluster } from './testcluster';

const pair = new TestCluster(clusterWorld(2)).up();

/** Weakens the link of a running pair, and returns what node1 logs within some seconds. */
function weakened(fault: LinkFaultRequest, seconds: number) {
  const test = new TestCluster(pair.world);
  const since = test.now;
  test.kernel.transact((world) => addFault(world, { from: 'node1', to: 'node2', verdict: 'delay', ...fault }));
  test.run(seconds * 1000);
  return { test, log: test.journal('node1', since).join('\n') };
}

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

  it('stays down if a round trip takes longer than the timeout of pings', () => {
    const { test, log } = weakened({ delayMs: 900 }, 60);
    expect(log).not.toContain('is up');
    expect(test.corosync('node1').quorum.members).toEqual([1]);
  });
});

describe('a lossy link', () => {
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
