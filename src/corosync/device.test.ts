import { describe, expect, it } from 'vitest';
import { pollDevice, registerDevice, startDeviceTimeout, unregisterDevice } from './device';
import type { CorosyncMachine } from './nodes';
import { clusterConf, clusterWorld, TestCluster } from './testcluster';

const NAMES = ['node1', 'node2', 'node3', 'node4'];

function cluster(votes: [string, string][] = [['votes', '1']]): TestCluster {
  const conf = clusterConf(4, [], [], undefined, [['model', 'net'], ...votes]);
  return new TestCluster(clusterWorld(4, conf)).up();
}

/** Simulates corosync-qdevice on one node, telling votequorum whether the device casts its vote. */
function poll(test: TestCluster, name: string, castVote: boolean) {
  return test.kernel.transact((world) => {
    const machine = test.machine(name, world) as CorosyncMachine;
    registerDevice(world, machine, 'Qdevice');
    return pollDevice(world, machine, { name: 'Qdevice', castVote, ring: machine.corosync.totem.ring });
  });
}

function votes(test: TestCluster, name: string): string {
  const { quorum } = test.corosync(name);
  return `${quorum.totalVotes} of ${quorum.expectedVotes}${quorum.quorate ? ' quorate' : ''}`;
}

describe('quorum device', () => {
  it('counts for the half that it votes for, and holds up the services until it has polled', () => {
    const test = cluster();
    expect(votes(test, 'node1')).toBe('4 of 4 quorate');
    for (const name of NAMES) expect(poll(test, name, true)).toBe('CS_OK');
    expect([votes(test, 'node1'), test.flags('node1')]).toEqual(['5 of 5 quorate', 'Quorate Qdevice']);
    test.partition(['node1', 'node2'], ['node3', 'node4']);
    test.run(12_000);
    expect(test.view('node1')).toMatch(/ 1 2 3 4 quorate$/);
    const asked = test.changes.findLast(({ machine, change }) => machine === 'node3' && change.kind === 'device-asked');
    expect(asked?.change).toMatchObject({ members: [3, 4] });
    for (const name of NAMES) poll(test, name, name < 'node3');
    test.run(100);
    expect(NAMES.map((name) => votes(test, name))).toEqual([
      ...Array(2).fill('3 of 5 quorate'),
      ...Array(2).fill('2 of 5'),
    ]);
  });

  it('loses its vote some time after its daemon fell silent, and doesn’t hold up a membership for ever', () => {
    const test = cluster();
    for (const name of NAMES) poll(test, name, true);
    test.kernel.transact((world) => {
      for (const name of NAMES) startDeviceTimeout(world, test.machine(name, world) as CorosyncMachine);
    });
    test.run(9000);
    expect(votes(test, 'node1')).toBe('5 of 5 quorate');
    test.run(1500);
    expect(votes(test, 'node1')).toBe('4 of 5 quorate');
    test.partition(['node1', 'node2'], ['node3', 'node4']);
    test.run(50_000);
    expect(NAMES.map((name) => votes(test, name))).toEqual(Array(4).fill('2 of 5'));
  });

  it('has votes for all nodes but one unless they are given, and takes them along when it is unregistered', () => {
    const test = cluster([]);
    for (const name of NAMES) poll(test, name, true);
    expect(votes(test, 'node1')).toBe('7 of 7 quorate');
    const answers = test.kernel.transact((world) => {
      const machine = test.machine('node1', world) as CorosyncMachine;
      return [unregisterDevice(world, machine, 'other'), unregisterDevice(world, machine, 'Qdevice')];
    });
    expect(answers).toEqual(['CS_ERR_INVALID_PARAM', 'CS_OK']);
    expect(votes(test, 'node1')).toBe('4 of 7 quorate');
  });
});
