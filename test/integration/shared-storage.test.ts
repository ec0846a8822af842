import { beforeAll, describe, expect, it } from 'vitest';
import { startWorld } from '../../src/lab/worlds/worlds';
import type { World } from '../../src/world/world';
import { INSTALL, machinesOf, POWER_FENCING, TWO_NODE_CLUSTER } from './machines';

let san: World;

beforeAll(async () => {
  san = await startWorld('san', 1);
}, 120_000);

describe('an open block device', { timeout: 60_000 }, () => {
  it('is in use until its process ends', async () => {
    const { run, refusal } = machinesOf(san);
    await run('node1', 'vgcreate vg /dev/sdb && lvcreate -L100M -n a vg');
    await run('node1', 'nohup sleep 20 < /dev/vg/a &> /dev/null & sleep 1');
    expect(await run('node1', 'lvs vg')).toContain('-wi-ao');
    expect(await refusal('node1', 'lvchange -an vg/a')).toBe('  Logical volume vg/a in use.\n');
    await refusal('node1', 'dmsetup remove vg-a');
    await run('node1', 'sleep 20; head -c1 /dev/vg/a; lvchange -an vg/a');
  });
});

describe('GFS2', { timeout: 60_000 }, () => {
  let mounted: World;

  beforeAll(async () => {
    const { simulation, run, onBoth } = machinesOf(san);
    await onBoth(`${INSTALL} dlm gfs2-utils fence-agents-virsh`);
    await run('node1', `${TWO_NODE_CLUSTER} && ${POWER_FENCING}`);
    await run(
      'node1',
      'pcs resource create dlm ocf:pacemaker:controld op monitor interval=10s on-fail=fence clone --wait=60',
    );
    await run('node1', 'mkfs.gfs2 -O -j2 -p lock_dlm -t duo:fs /dev/sdd');
    await onBoth('mount /dev/sdd /mnt');
    mounted = simulation.closed();
  }, 120_000);

  it('holds a lock on all nodes, whatever the mount point, unless locks are local', async () => {
    const { run, refusal } = machinesOf(mounted);
    await run('node1', 'nohup flock /mnt/l sleep 30 &> /dev/null & sleep 1');
    await run('node2', 'umount /mnt; mount -o localflocks /dev/sdd /srv; flock -n /srv/l true');
    await run('node2', 'umount /srv; mount /dev/sdd /srv');
    await refusal('node2', 'flock -n /srv/l true');
    await run('node2', 'flock -w 40 /srv/l true');
  });

  it('lets a spectator read and not write', async () => {
    const { run, refusal } = machinesOf(mounted);
    await run('node1', 'echo one > /mnt/f');
    expect(await run('node2', 'umount /mnt; mount -o spectator /dev/sdd /mnt; cat /mnt/f')).toBe('one\n');
    expect(await refusal('node2', 'touch /mnt/g')).toContain('Read-only file system');
  });

  it("fails controld's monitor after equal halves meet again unfenced", async () => {
    const { run, onBoth, wait } = machinesOf(mounted);
    await run('node1', 'pcs resource disable power --wait=30; pcs property set maintenance-mode=true');
    await run('host', 'virsh suspend node2; sleep 15; virsh resume node2');
    await wait(15);
    for (const output of await onBoth('crm_resource -r dlm --force-check -V 2>&1; journalctl -n 50'))
      expect(output).toContain('stateful_merge_wait');
  });
});

describe('multipathd', { timeout: 60_000 }, () => {
  let mapped: World;

  beforeAll(async () => {
    const { simulation, run } = machinesOf(san);
    await run(
      'node1',
      `${INSTALL} device-mapper-multipath; mpathconf --enable --find_multipaths n --with_multipathd y; sleep 2`,
    );
    mapped = simulation.closed();
  }, 120_000);

  it('applies and shows the path selector', async () => {
    const { run } = machinesOf(mapped);
    await run(
      'node1',
      `sed -i 's/^defaults {/&\\n path_selector "round-robin 0"/' /etc/multipath.conf; multipathd reconfigure`,
    );
    expect(await run('node1', 'multipathd show map mpatha topology')).toContain("policy='round-robin 0'");
    expect(await run('node1', 'multipath -t')).toMatch(
      /^defaults \{\n\tpolling_interval 5\n\tpath_selector "round-robin 0"\n/,
    );
  });

  it('sends no I/O down a failed path until it is reinstated', async () => {
    const { run, refusal } = machinesOf(mapped);
    expect(await run('node1', 'multipathd fail path sdb; multipath -ll mpatha')).toMatch(/sdb 8:16 failed ready/);
    await refusal('node1', 'mkswap /dev/mapper/mpatha');
    await run('node1', "echo 'reinstate path sdb' | multipathd -k; mkswap /dev/mapper/mpatha");
  });

  it('tells a command that is not simulated from a typo', async () => {
    const { refusal } = machinesOf(mapped);
    expect(await refusal('node1', 'multipathd show wildcards')).toContain('not simulated');
    expect(await refusal('node1', 'multipathd show constructor')).toMatch(/^fail\nCLI commands reference/);
  });
});
