import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { parseWorld } from '../../../src/simulation/saved-world';
import { Simulation } from '../../../src/simulation/simulation';

/**
 * Saved by the first release. node1 has XFS on vdb at /data, a directory of it bound to /srv, a tmpfs below it, and the snapshot `early`;
 * node2 lost its power with its disk mounted; /srv/b.img was written and detached.
 */
const saved = gunzipSync(readFileSync(new URL('format-2.json.gz', import.meta.url))).toString();

function open(text = saved) {
  const simulation = new Simulation(parseWorld(text));
  const on = async (machine: string, command: string) => {
    const { stdout, stderr } = await simulation.command(machine, command);
    expect(stderr).toBe('');
    return stdout;
  };
  return { simulation, on };
}

describe('a world of format 2', () => {
  it('has its mounts as they were, also when it is saved and opened again', async () => {
    const { on } = open(open().simulation.save());
    expect(await on('node1', 'cat /data/web/page /srv/page /data/ram/note; lsblk -no LABEL /dev/vdb')).toBe(
      'late\nlate\nfleeting\ndata\n',
    );
  });

  it('goes on writing to its disks', async () => {
    const { on } = open();
    await on('node1', 'echo more >> /srv/page; sync');
    await on('host', 'virsh destroy node1; virsh start node1; sleep 30');
    expect(await on('node1', 'mount LABEL=data /mnt; cat /mnt/web/page; ls /mnt/ram /data')).toBe(
      'late\nmore\n/data:\n\n/mnt/ram:\n',
    );
  });

  it('keeps the disks of machines that are off, and those that nobody has', async () => {
    const { on } = open();
    await on('host', 'virsh start node2; sleep 30; virsh attach-disk node2 /srv/b.img vdc');
    expect(await on('node2', 'mount /dev/vdb /mnt; mount /dev/vdc /srv; cat /mnt/note /srv/note')).toBe(
      'asleep\nshelved\n',
    );
  });

  it('goes back to a snapshot, on the disk too', async () => {
    const { on } = open();
    await on('host', 'virsh snapshot-revert node1 early');
    expect(
      await on('node1', 'cat /srv/page; umount /srv /data/ram /data; mount /dev/vdb /mnt; cat /mnt/web/page'),
    ).toBe('early\nearly\n');
  });
});
