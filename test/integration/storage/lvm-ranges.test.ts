// The expectations come from pvmove(8) and lvcreate(8).
import { expect, test } from 'vitest';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';

test.each([
  ['pvmove /dev/sdb:0-3 /dev/sdc', 'sdc(0) sdb(4)'],
  ['pvmove /dev/sdb:2+3 /dev/sdc:50-', 'sdb(0) sdc(50) sdb(5)'],
  ['pvmove /dev/sdb:0:8-', 'sdc(0) sdb(1) sdc(1)'],
  ['lvextend -l +4 vg/lv /dev/sdc:20-29', 'sdb(0) sdc(20)'],
  ['! pvmove /dev/sdb /dev/sdc:0-5 /dev/sdc:0-5', 'sdb(0)'],
  ['! pvmove /dev/sdb:10-20', 'sdb(0)'],
  ['! pvmove /dev/sdb:0-99999', 'sdb(0)'],
])('after %s, the volume lies on %s and has its files', async (command, segments) => {
  const { run, attempt } = machinesOf(await startOf('san'));
  await run('node1', 'vgcreate vg /dev/sdb /dev/sdc && lvcreate -l 10 -n lv vg /dev/sdb && mkfs.ext4 /dev/vg/lv');
  await run('node1', `mount /dev/vg/lv /mnt && echo kept > /mnt/file && sync && ${command}`);
  await run('node1', 'umount /mnt && vgchange -an vg && vgchange -ay vg && mount /dev/vg/lv /mnt');

  const { stdout } = await attempt('node1', 'echo $(lvs --noheadings -o devices vg; cat /mnt/file)');
  expect(stdout.replaceAll('/dev/', '')).toBe(`${segments} kept\n`);
});
