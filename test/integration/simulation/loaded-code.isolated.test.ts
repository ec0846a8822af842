import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

/** In a file of its own: the first run must be the one that loads the initiator. */
test('a run comes out the same where its code was loaded before', async () => {
  const run = async () => {
    const simulation = new Simulation(await startWorld('bare', 1));
    const line = 'dnf -y install targetcli && targetcli iscsi/ create && dnf -y install iscsi-initiator-utils';
    expect((await simulation.command('node1', line)).status).toBe(0);
    return simulation.world;
  };
  const [first, second] = [await run(), await run()];
  expect(second.sequence).toBe(first.sequence);
  expect(second.history).toEqual(first.history);
}, 60_000);

test('a disk that is mounted twice is noticed where Pacemaker was never loaded', async () => {
  const simulation = new Simulation(await startWorld('bare', 1));
  await simulation.command(
    'host',
    'qemu-img create -f raw /srv/a.img 1G; for n in node1 node2; do virsh attach-disk $n /srv/a.img vdb --mode shareable; done',
  );
  await simulation.command('node1', 'mkfs.xfs /dev/vdb; mount /dev/vdb /mnt');
  await simulation.command('node2', 'mount /dev/vdb /mnt');
  expect(simulation.world.watch?.standing).toMatchObject([{ kind: 'mounted-twice', machines: ['node1', 'node2'] }]);
}, 60_000);
