// The expectations come from lvchange(8), lvmsystemid(7), lvmautoactivation(7) and lvmlockd(8).
import { expect, test } from 'vitest';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';

const IS_ACTIVE = 'test -e /dev/mapper/vg-lv';
const LINEAR = 'lvcreate -L 8 -n lv vg /dev/sdb';
const STRIPED = 'lvcreate -L 8 -i 2 -n lv vg';
const MIRRORED = 'lvcreate -L 8 --type raid1 -m 1 -n lv vg';
const LOSE_DISK = 'wipefs -af /dev/sdc';
const setting = (text: string) => `echo '${text}' > /etc/lvm/lvmlocal.conf`;

async function inactiveVolume(create: string) {
  const machines = machinesOf(await startOf('san'));
  await machines.run('node1', `vgcreate vg /dev/sdb /dev/sdc && ${create} && vgchange -an vg`);
  return machines;
}

test.each<[create: string, change: string, options: string, isActive: boolean]>([
  [LINEAR, 'true', '-aay', true],
  [LINEAR, 'lvchange -ky vg/lv', '-ay', false],
  [LINEAR, 'lvchange -ky vg/lv', '-ay -K', true],
  [LINEAR, 'vgchange --setautoactivation n vg', '-aay', false],
  [LINEAR, 'vgchange --setautoactivation n vg', '-ay', true],
  [LINEAR, setting('activation { volume_list=["cs"] }'), '-ay', false],
  [LINEAR, 'vgchange -y --systemid other vg', '-ay', false],
  [LINEAR, 'vgexport vg', '-ay', false],
  [LINEAR, LOSE_DISK, '-ay', true],
  [STRIPED, LOSE_DISK, '-ay', false],
  [STRIPED, LOSE_DISK, '-ay --activationmode partial', true],
  [MIRRORED, LOSE_DISK, '-ay', true],
  [MIRRORED, LOSE_DISK, '-ay --activationmode complete', false],
  [LINEAR, 'lvchange -ay vg/lv && mkfs.ext4 /dev/vg/lv && mount /dev/vg/lv /mnt', '-an', true],
])('%s; %s; lvchange %s', async (create, change, options, isActive) => {
  const { run, attempt } = await inactiveVolume(create);
  await run('node1', change);
  const { status } = await attempt('node1', `lvchange ${options} vg/lv; ${IS_ACTIVE}`);
  expect(status === 0).toBe(isActive);
});

test.each([
  ['true', true],
  ['lvchange -ky vg/lv', false],
  ['lvchange --setautoactivation n vg/lv', false],
  ['vgchange -y --systemid other vg', false],
  [setting('activation { volume_list=["cs"] }'), false],
  [setting('global { event_activation=0 }'), false],
  [LOSE_DISK, false],
])('after %s, the disks appear again', async (change, isActive) => {
  const { run, attempt } = await inactiveVolume(LINEAR);
  await run('node1', `${change} && iscsiadm -m node -u && iscsiadm -m node -l && sleep 5`);
  expect((await attempt('node1', IS_ACTIVE)).status === 0).toBe(isActive);
});

test.each([
  ['sy', 'sy', true],
  ['sy', 'ey', false],
  ['sy', 'y', false],
  ['ey', 'sy', false],
  ['ey', 'ey', false],
  ['n', 'ey', true],
])('in a shared VG, -a%s on one node and -a%s on another', async (first, second, isGranted) => {
  const { run, attempt } = machinesOf(await startOf('gfs2'));
  await run('node1', `lvcreate -L 8 -n other vg && lvchange -a${first} vg/other`);
  const { status, stderr } = await attempt('node2', `lvchange -a${second} vg/other`);
  expect([status, stderr.includes('LV locked by other host')]).toEqual(isGranted ? [0, false] : [5, true]);
});
