// What only a fault shows of this world, or only its first seconds. Its facts.json has the rest.
import { describe, expect, test } from 'vitest';
import { injectFault } from '../../src/faults/inject';
import { machinesOf } from '../integration/machines';
import { exportedWorld } from './exported-world';

const openWorld = () => exportedWorld('1.3.0/worlds/unsynced.json.gz');
const openMachines = () => machinesOf(openWorld(), { cachesWrites: true });

/** The lines of node1's latest files after a power cut. An empty file is listed by its name alone. */
async function filesAfterPowerCut(secondsBefore: number): Promise<string[]> {
  const { run, wait } = openMachines();
  await wait(secondsBefore);
  await run('host', 'virsh destroy node1; sleep 90');
  await run('node1', 'mount -o loop /root/ext4.img /srv/ext4');

  const files = 'find /root/synced /root/fresh /srv/ext4 -type f 2>/dev/null | sort';
  const listing = await run('node1', `for file in $(${files}); do echo $file $(cat $file); done`);
  return listing.trimEnd().split('\n');
}

describe('a world that 1.3.0 saved with unsynced writes', () => {
  test('loses them in a power cut, and keeps what was synced', async () => {
    expect(await filesAfterPowerCut(0)).toEqual(['/root/synced kept', '/srv/ext4/list one']);
  });

  test('commits the journal of ext4, with the data of only the file that replaced another', async () => {
    expect(await filesAfterPowerCut(6)).toEqual(['/root/synced kept', '/srv/ext4/draft', '/srv/ext4/list one two']);
  });

  test('reads a GFS2 file whose lock it holds while a fencing fails, and waits for another', async () => {
    const { simulation, run, wait } = openMachines();
    simulation.runtime.transact((world) => {
      injectFault(world, { kind: 'fence', machine: 'node2', state: 'fails' });
      injectFault(world, { kind: 'preset', preset: 'isolate', machine: 'node2' });
    });
    await wait(20);

    const read = (path: string) => run('node1', `cat /srv/gfs2/${path} > /run/out 2>&1 & sleep 7; cat /run/out`);
    expect(await run('node1', 'dlm_tool ls shared')).toContain('wait fencing');
    expect(await read('one/mine')).toBe('mine\n');
    expect(await read('two/theirs')).toBe('');
  });

  test('has the earlier loss of a file in its history', () => {
    const losses = openWorld().history.filter(({ kind }) => kind === 'files.lost');

    expect(losses).toMatchObject([{ machine: 'node3', facts: { path: '/root/lost', others: 0 } }]);
  });
});
