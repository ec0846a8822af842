import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sampleSizes } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { disksOf } from '../../../src/views/disks';
import { diagramMessages } from '../../../src/views/stage/messages';
import { storageDiagram } from '../../../src/views/stage/storage';
import type { World } from '../../../src/world/world';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';

const CREATE = `pcs stonith create disk fence_scsi devices=/dev/sdb meta provides=unfencing \
  pcmk_host_list='node1.example.com node2.example.com node3.example.com' --wait=60`;
const MOVES = ['node1', 'node2', 'node3'].flatMap((node): [string, string][] => [
  ['host', `virsh destroy ${node}`],
  ['host', `virsh reset ${node}`],
  ['host', `virsh suspend ${node}`],
  [node, 'iscsiadm -m node -u'],
  [node, 'pkill -9 corosync'],
  [node, 'sg_persist -o -I -S beef /dev/sdb'],
  [node, 'echo InitiatorName=iqn.2023-02.com.example:other > /etc/iscsi/initiatorname.iscsi; iscsiadm -m node -u'],
]);

const sorted = (keys: readonly string[]) => [...new Set(keys)].sort();
const sharedDisk = (world: World) => disksOf(world).find(({ name }) => name === 'sdb');

async function withScsiFencing(): Promise<World> {
  const { run, simulation } = machinesOf(await startOf('scsi'));
  await run('node4', 'dnf -qy install sg3_utils');
  await run('node1', CREATE);
  return simulation.world;
}

/** node4 serves the disk and is logged in to it, so it can always ask. */
async function expectDrawnKeysListed(world: World): Promise<void> {
  const still = { ...world, queue: [] };
  const listed = (await machinesOf(still).run('node4', 'sg_turs /dev/sdb; sg_persist -n -i -k /dev/sdb')).match(
    /^ +0x\w+/gm,
  );
  const keys = sorted((listed ?? []).map((key) => key.trim()));
  const row = storageDiagram(world, diagramMessages.en).rows.find(({ kind }) => kind === 'reservation');
  const marks = [...(row?.notes ?? []), ...(row?.cells.flatMap((cell) => cell.marks) ?? [])];

  expect(sorted(sharedDisk(world)?.keys.map(({ key }) => `0x${key}`) ?? [])).toEqual(keys);
  expect(sorted(marks.flatMap(({ code }) => code ?? []))).toEqual(keys);
}

test('the key of a dead node stays until fencing removes it', async () => {
  const { run, wait, simulation } = machinesOf(await withScsiFencing());
  const owners = () => sorted(sharedDisk(simulation.world)?.keys.map(({ owner }) => owner) ?? []);
  await run('host', 'virsh destroy node1');
  await wait(2);
  expect(owners()).toEqual(['node1', 'node2', 'node3']);
  await wait(40);
  expect(owners()).toEqual(['node2', 'node3']);
});

for (const { size, options } of sampleSizes(3, 25))
  test(`the drawn keys are those that sg_persist lists, in ${size} runs`, options, async () => {
    const start = await withScsiFencing();
    const moves = fc.array(fc.tuple(fc.constantFrom(...MOVES), fc.integer({ min: 1, max: 25 })), {
      minLength: 1,
      maxLength: 3,
    });
    const property = fc.property(moves, async (steps) => {
      const { attempt, wait, simulation } = machinesOf(start);
      // The drawing depends on nothing else, so the instants in between look the same.
      const partsOf = ({ machines }: World) =>
        Object.values(machines).flatMap(({ lio, iscsi, devices, power }) => [lio, iscsi, devices, power]);
      const instants = [start];
      simulation.runtime.onLeave = (world) => {
        const before = partsOf(instants.at(-1) as World);
        if (partsOf(world).some((part, at) => part !== before[at])) instants.push(world);
      };
      for (const [[machine, command], seconds] of steps) {
        if (simulation.world.machines[machine]?.power === 'running') await attempt(machine, command);
        await wait(seconds);
      }
      for (const world of instants) await expectDrawnKeysListed(world);
    });
    await fc.assert(property, { seed: 77, numRuns: size, endOnFailure: true });
  });

test('a disk that two guests have written to is damaged, and joined to both nodes', async () => {
  const { run, simulation } = machinesOf(await startWorld('after-guest', 1));
  const disk = () => disksOf(simulation.world).find(({ name }) => name === 'shop');
  expect(disk()?.damage).toBeUndefined();
  await run('node1', 'pcs property set stonith-enabled=false');
  await run(
    'node1',
    'iptables -I INPUT -s 192.168.90.120 -j DROP; iptables -I OUTPUT -d 192.168.90.120 -j DROP; sleep 60',
  );
  expect(disk()?.damage).toEqual({ of: 'guest' });
  expect(disk()?.users.flatMap(({ machine, access }) => (access === 'guest' ? machine : []))).toEqual([
    'node1',
    'node2',
  ]);
});

test('a disk shows the files that a second writer overwrote, and a fenced writer bounces', async () => {
  const { run, simulation } = machinesOf(await withScsiFencing());
  await run('node1', 'mkfs.xfs -q /dev/sdb && mount /dev/sdb /mnt');
  await run('node2', 'mount /dev/sdb /mnt');
  await run('node1', 'echo order 1 > /mnt/a; sync');
  await run('node2', 'echo order 2 > /mnt/b; sync');
  expect(sharedDisk(simulation.world)?.damage).toEqual({ of: 'filesystem', lost: ['order 1'] });

  await run('node1', 'fence_scsi -o off -d /dev/sdb -n node2.example.com');
  expect(sharedDisk(simulation.world)?.users.map(({ access }) => access)).toEqual([
    'mounted',
    'bounced',
    'attached',
    'refused',
  ]);
});
