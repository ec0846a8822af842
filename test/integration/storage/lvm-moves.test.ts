// The expectations come from pvmove(8) and lvs(8).
import { expect, test } from 'vitest';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';

type Machines = ReturnType<typeof machinesOf>;

const REMOUNT = 'umount /mnt; vgchange -qq -an vg && vgchange -qq -ay vg && mount /dev/vg/lv /mnt';

/** The move takes about four seconds. */
async function moving(command = 'pvmove -b /dev/sdb'): Promise<Machines> {
  const machines = machinesOf(await startOf('san'));
  const { run } = machines;
  await run('node1', 'vgcreate vg /dev/sdb /dev/sdc && lvcreate -l 200 -n lv vg /dev/sdb && mkfs.ext4 /dev/vg/lv');
  await run('node1', `mount /dev/vg/lv /mnt; ${command}; echo kept > /mnt/file; sync`);
  return machines;
}

async function expectOn(disk: string, { run }: Machines, node = 'node1'): Promise<void> {
  const shown = await run(node, `${REMOUNT}; sleep 10; echo $(lvs -a --noheadings -o devices vg; cat /mnt/file)`);
  expect(shown).toBe(`/dev/${disk}(0) kept\n`);
}

test.each([
  ['timeout -s INT 1 pvmove /dev/sdb', 'sdc'],
  ['pvmove -b /dev/sdb; pvmove --abort', 'sdb'],
  ['pvmove -b /dev/sdb; pvmove --abort /dev/sdc', 'sdc'],
  ['pvmove --test /dev/sdb', 'sdb'],
])('after %s, the data ends up on %s', async (command, disk) => expectOn(disk, await moving(command)));

test('a move shows its progress, locks its volume and reserves its destination', async () => {
  const { run, refusal } = await moving();
  expect(await run('node1', 'sleep 2; lvs -a')).toMatch(/-wI-ao.*\n.*\[pvmove0\].*p-C-aom.*\/dev\/sdb +[45]\d\.\d\d/);
  expect(await refusal('node1', 'lvextend -l +1 vg/lv')).toContain('locked');
  expect(await refusal('node1', 'lvremove -f vg/lv')).toContain('locked');
  expect(await refusal('node1', 'vgreduce vg /dev/sdc')).toContain('still in use');
  expect(await run('node1', 'lvcreate -l 1 -n other vg /dev/sdc; lvs -o devices vg/other')).toContain('sdc(200)');
  expect(await run('node1', 'pvmove -i 1')).toMatch(/^(.*Moved: \d\d\.\d\d%\n){2}.*100\.00%\n$/);
});

test('a move goes on in a reopened world', async () => {
  const { simulation } = await moving();
  const reopened = machinesOf(JSON.parse(JSON.stringify(simulation.runtime.world)));
  await reopened.run('node1', 'sleep 10; vgreduce vg /dev/sdb');
  await expectOn('sdc', reopened);
});

test('the node that activates the volume after a crash finishes the move', async () => {
  const machines = await moving();
  await machines.run('host', 'virsh destroy node1; sleep 10');
  expect(await machines.run('node2', 'lvs -a')).toContain('p-C---m---');
  await expectOn('sdc', machines, 'node2');
});

test('a move whose destination disappears loses nothing, and can be aborted', async () => {
  const machines = await moving();
  await machines.run('node1', 'echo 1 > /sys/block/sdc/device/delete; sleep 10; ! pvmove && pvmove --abort');
  await machines.run('node1', 'vgreduce --removemissing vg');
  await expectOn('sdb', machines);
});

test('a backup made during a move has its mirror, is listed, and is not restored as if there were none', async () => {
  const { run, refusal } = await moving('pvmove -b /dev/sdb:50-199; vgcfgbackup -f /root/moving vg');
  const backup = (await run('node1', 'cat /root/moving')).replace(/\s+/g, '');

  expect(backup).toMatch(/lv\{.*"LOCKED".*extent_count=50.*"pv0",0.*extent_count=150.*"pvmove0",0/);
  expect(backup).toMatch(/pvmove0\{.*"PVMOVE".*extent_count=150type="mirror".*mirrors=\["pv0",50,"pv1",0\]/);
  expect(await run('node1', 'vgcfgrestore -l -f /root/moving vg')).toMatch(/VG name:\s+vg/);
  expect(await refusal('node1', 'vgcfgrestore -y -f /root/moving vg')).toContain('during a pvmove is not simulated');
});
