import { describe, expect, test } from 'vitest';
import { injectFault } from '../../src/faults/inject';
import { machinesOf } from '../integration/machines';
import { savedMoment } from './moments';

const statistic = (key: string) => `corosync-cmapctl -m stats stats.${key} | awk '{print $NF}'`;

/** What corosync logs on a node in the next seconds, if the links are repaired at once. */
async function logAfterRepair(id: string, node: string): Promise<string> {
  const { simulation, run } = machinesOf(savedMoment(id));
  const log = 'journalctl -u corosync';
  const before = await run(node, log);

  simulation.runtime.transact((world) => injectFault(world, { kind: 'heal' }));
  return (await run(node, `sleep 20; ${log}`)).slice(before.length);
}

describe('a ring that 1.4.0 saved', () => {
  test('on a lossy and slow link measures the delay, and loses the link when that was due', async () => {
    const { run, wait } = machinesOf(savedMoment('weak-link'));
    await wait(1);

    expect(Number(await run('node1', statistic('knet.node3.link0.latency_ave')))).toBeGreaterThan(500);

    await wait(2);
    expect(await run('node1', 'journalctl -u corosync -n 6')).toContain('host: 3 link: 0 is down');
  });

  test('with a commit token on its way forms without losing it', async () => {
    const log = await logAfterRepair('commit-token', 'node1');

    expect(log).toContain('Members[3]: 1 2 3');
    expect(log).not.toContain('Token has not been received');
  });

  test('during its synchronization has counted the lost commit tokens', async () => {
    const { run } = machinesOf(savedMoment('synchronizing'));

    expect(await run('node1', statistic('srp.commit_token_lost'))).toBe('6\n');
  });

  test('during its synchronization completes it', async () => {
    expect(await logAfterRepair('synchronizing', 'node1')).toContain('Completed service synchronization');
  });

  test('remembers the votes of a node that comes back without a quorum provider', async () => {
    const { run, attempt } = machinesOf(savedMoment('load'));
    await run('node2', "pcs cluster stop; sed -i '/provider:/d' /etc/corosync/corosync.conf");
    await run('node2', 'systemctl start corosync; sleep 10');

    expect((await attempt('node1', 'corosync-quorumtool')).stdout).toMatch(/^ +2 +1 node2$/m);
  });
});
