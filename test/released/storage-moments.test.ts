import { describe, expect, test } from 'vitest';
import { machinesOf } from '../integration/machines';
import { savedMoment } from './moments';

/** node3 has written to both disks. node2 now does too, then node3 again, and both unmount. */
async function afterClash() {
  const machines = machinesOf(savedMoment('two-writers'), { cachesWrites: true });
  const { run } = machines;

  await run('node2', 'echo two > /srv/ext4/two');
  await run('node2', 'for name in x y z; do echo node2-$name > /srv/xfs/$name; sleep 0.1; done; sync');
  await run('node3', 'echo node3-b > /srv/xfs/b; sync; umount /srv/ext4 /srv/xfs');
  await run('node2', 'umount /srv/ext4 /srv/xfs');
  return machines;
}

describe('a disk that 1.4.0 saved', () => {
  test('with two writers on ext4 gets a name without an inode, and a wrong bitmap', async () => {
    const { attempt } = await afterClash();
    const { stdout } = await attempt('node2', 'e2fsck -fn /dev/sdc');

    expect(stdout).toContain("Entry '20' in /old (12) has deleted/unused inode");
    expect(stdout).toContain('Inode bitmap differences');
  });

  test("with two writers on XFS loses one file to the other's directory, and one to its next file", async () => {
    const { run } = await afterClash();

    expect(await run('node2', 'mount /dev/sdd /srv/xfs; cat /srv/xfs/{x,y,z}')).toBe(
      `${'\0'.repeat(8)}node2-y\nnode3-b\n`,
    );
  });

  test('without paths stops queueing when its retries are over', async () => {
    const { run } = machinesOf(savedMoment('no-paths'));

    expect(await run('node3', 'sleep 70; journalctl -u multipathd')).toContain('mpatha: Disable queueing');
  });

  // Only the judge of disasters reads this, so no command shows it.
  test('in a mirror whose first resync was skipped names the file system that was never copied', async () => {
    const world = savedMoment('uncopied');
    const uuid = await machinesOf(world).run('node1', 'drbdadm primary r0; blkid -s UUID -o value /dev/drbd0');

    expect(world.machines.node1?.drbd?.r0?.disk?.meta.uncopied).toBe(uuid.trim());
  });
});
