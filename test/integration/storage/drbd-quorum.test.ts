import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { sampleSizes } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';

const NODES = ['node1', 'node2', 'node3'] as const;
const writing = (name: string) => `mount /dev/drbd1 /mnt && touch /mnt/${name} && umount /mnt`;
const LISTING = 'mount -o ro /dev/drbd1 /mnt && ls /mnt && umount /mnt';

let installed: World;

beforeAll(async () => {
  const { simulation, run } = machinesOf(await startWorld('ready', 1));
  for (const node of NODES) {
    await run(
      'host',
      `for d in b c; do f=/var/lib/libvirt/images/${node}-$d.img; qemu-img create -f raw $f 40M; virsh attach-disk ${node} $f vd$d --persistent; done`,
    );
    await run(
      node,
      'dnf -y install elrepo-release; dnf -y install kmod-drbd9x; systemctl disable --now firewalld; systemctl enable drbd',
    );
  }
  installed = simulation.closed();
}, 120_000);

/** Two volumes on three hosts, under a name that every JavaScript object has. */
async function replicated(third: string): Promise<World> {
  const { simulation, run, wait } = machinesOf(installed);
  const resource = `resource constructor { options { quorum majority; on-no-quorum io-error; }
    volume 0 { device /dev/drbd0; disk /dev/vdb; meta-disk internal; }
    volume 1 { device /dev/drbd1; disk /dev/vdc; meta-disk internal; }
    on node1.example.com { address 192.168.90.110:7788; node-id 0; }
    on node2.example.com { address 192.168.90.120:7788; node-id 1; }
    on node3.example.com { address 192.168.90.130:7788; node-id 2; ${third} }
    connection-mesh { hosts node1.example.com node2.example.com node3.example.com; } }`;
  for (const node of NODES)
    await run(node, `echo '${resource}' > /etc/drbd.d/r.res; drbdadm create-md all && drbdadm up all`);
  await wait(2);
  await run(
    'node1',
    'drbdadm primary --force all && mkfs.ext4 -q /dev/drbd1 && drbdadm wait-sync all && drbdadm secondary all',
  );
  return simulation.closed();
}

describe('two copies and a diskless tiebreaker', { timeout: 60_000 }, () => {
  let world: World;

  beforeAll(async () => {
    world = await replicated('volume 0 { disk none; } volume 1 { disk none; }');
  }, 60_000);

  it('changes the role of all volumes together', async () => {
    const { run, refusal } = machinesOf(world);
    expect(await run('node1', 'mount /dev/drbd1 /mnt; drbdadm status')).toBe(`constructor role:Primary
  volume:0 disk:UpToDate
  volume:1 disk:UpToDate
  node2.example.com role:Secondary
    volume:0 peer-disk:UpToDate
    volume:1 peer-disk:UpToDate
  node3.example.com role:Secondary
    volume:0 peer-disk:Diskless
    volume:1 peer-disk:Diskless

`);
    await refusal('node2', 'mkswap /dev/drbd0');
    expect(await refusal('node1', 'drbdadm secondary constructor/0')).toContain('held open');
  });

  it('keeps quorum with the tiebreaker, but gives none to a stale copy', async () => {
    const { run, refusal } = machinesOf(world);
    await run('host', 'virsh destroy node2; sleep 15');
    await run('node1', writing('new'));
    expect(await run('node3', LISTING)).toContain('new');
    await run('host', 'virsh destroy node1; virsh start node2; sleep 60');
    expect(await refusal('node2', 'drbdadm primary all')).toContain('No quorum');
    await run('host', 'virsh start node1; sleep 60');
    expect(await run('node2', LISTING)).toContain('new');
  });
});

describe('three copies', { timeout: 120_000 }, () => {
  for (const { size, options } of sampleSizes(2, 6))
    it(`lose no acknowledged write, whichever hosts come and go (${size} cases)`, options, async () => {
      const world = await replicated('');
      const step = fc.tuple(fc.constantFrom(...NODES), fc.constantFrom('write', 'write', 'disconnect', 'connect'));
      await fc.assert(
        fc.property(fc.array(step, { minLength: 10, maxLength: 14 }), async (steps) => {
          const { run, attempt, wait } = machinesOf(world);
          const written: string[] = [];
          for (const [at, [node, action]] of steps.entries()) {
            const { status } = await attempt(
              node,
              action === 'write' ? writing(`f${at}.`) : `drbdadm ${action} all; sleep 1`,
            );
            if (action === 'write' && status === 0) written.push(`f${at}.`);
          }
          for (const node of NODES) await attempt(node, 'drbdadm connect all');
          await wait(20);
          for (const node of NODES) {
            expect(await run(node, 'drbdadm dstate all')).toBe('UpToDate/UpToDate/UpToDate\n'.repeat(2));
            expect((await run(node, LISTING)).split('\n')).toEqual(expect.arrayContaining(written));
          }
        }),
        { seed: 20, numRuns: size, endOnFailure: true },
      );
    });
});
