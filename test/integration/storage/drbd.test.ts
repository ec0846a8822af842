import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { misnamedNodes } from '../../../src/analysis/causes/replicas';
import { clustersOf } from '../../../src/analysis/facts/clusters';
import { siteOf } from '../../../src/analysis/review/machines/site';
import { sampleSizes } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';
import { TWO_NODE_CLUSTER } from '../machines';

const NODES = ['node1', 'node2'] as const;
const RESOURCE = `resource r0 { device /dev/drbd0; disk /dev/vdb; meta-disk internal;
  on node1.example.com { address 192.168.90.110:7788; }
  on node2.example.com { address 192.168.90.120:7788; } }`;
const FENCING =
  'net { fencing resource-only; } handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }';
const OPEN = 'firewall-cmd -q --add-port=7788/tcp';
const CUT = 'iptables -I INPUT -p tcp --dport 7788 -j DROP; iptables -I INPUT -p tcp --sport 7788 -j DROP';
const HEAL = 'iptables -F INPUT';
const writing = (name: string) => `mount /dev/drbd0 /mnt && touch /mnt/${name} && umount /mnt`;
const listing = (device: string) => `mount -t xfs -o ro ${device} /mnt; ls /mnt; umount /mnt`;

function labOf(world: World) {
  const simulation = Simulation.ofFork(world).writingThrough();
  const attempt = (machine: string, command: string) => simulation.command(machine, command, { limit: 600_000 });
  const run = async (machine: string, command: string) => {
    const { status, stdout, stderr } = await attempt(machine, command);
    expect(status, `${machine}# ${command}\n${stderr}`).toBe(0);
    return stdout;
  };
  const onBoth = async (command: string) => [await run('node1', command), await run('node2', command)];
  const configure = (text: string) => onBoth(`sed -i 's|internal;|& ${text}|' /etc/drbd.d/r0.res; drbdadm adjust r0`);
  return { simulation, attempt, run, onBoth, configure };
}

/** Two secondaries with an empty XFS. Only node1's firewall is open. */
let mirrored: World;

beforeAll(async () => {
  const { simulation, run, onBoth } = labOf(await startWorld('ready', 1));
  await run(
    'host',
    'for n in node1 node2; do f=/var/lib/libvirt/images/$n-b.img; qemu-img create -f raw $f 400M; virsh attach-disk $n $f vdb --persistent; done',
  );
  await onBoth(
    `dnf -y install elrepo-release; dnf -y install kmod-drbd9x; echo '${RESOURCE}' > /etc/drbd.d/r0.res; drbdadm create-md r0; systemctl enable --now drbd`,
  );
  await run(
    'node1',
    `${OPEN}; ${OPEN} --permanent; drbdadm primary --force r0; mkfs.xfs /dev/drbd0; drbdadm wait-sync r0; drbdadm secondary r0`,
  );
  mirrored = JSON.parse(JSON.stringify(simulation.world));
}, 60_000);

describe('DRBD', { timeout: 60_000 }, () => {
  it('carries a volume group, which is never activated on the disk below', async () => {
    const { run, attempt } = labOf(mirrored);
    await run(
      'node1',
      'dnf -y install lvm2; drbdadm primary r0; pvcreate -y /dev/drbd0 && vgcreate top /dev/drbd0 && lvcreate -L100M -n a top && vgchange -an top && drbdadm secondary r0',
    );
    const { stderr } = await attempt('node2', 'dnf -y install lvm2; lvmdevices --adddev /dev/vdb; vgchange -ay top');
    expect(stderr).toContain('Device or resource busy');
    await run(
      'node2',
      'drbdadm primary r0 && lvmdevices -y --adddev /dev/drbd0 && vgchange -ay top && test -b /dev/top/a',
    );
  });

  it('refuses a smaller replacement disk', async () => {
    const { run, attempt } = labOf(mirrored);
    await run(
      'host',
      'f=/var/lib/libvirt/images/small.img; qemu-img create -f raw $f 300M; virsh attach-disk node2 $f vdc',
    );
    await run('node2', 'drbdadm detach r0; sed -i s/vdb/vdc/ /etc/drbd.d/r0.res; drbdadm create-md r0');
    expect((await attempt('node2', 'drbdadm attach r0')).stderr).toContain('(111) Low.dev. smaller');
  });

  it('is not configured as a clone that cannot be promoted', async () => {
    const { run } = labOf(mirrored);
    await run('node1', `${TWO_NODE_CLUSTER}; pcs property set stonith-enabled=false`);
    await run('node1', 'pcs resource create data ocf:linbit:drbd drbd_resource=r0 clone notify=true; sleep 30');
    expect(await run('node1', 'pcs status')).toMatch(/not configured.*meta parameter misconfigured/);
  });

  // The real agent (drbd-utils 9.22) did this when the lab `drbd` still made the clone in a second step.
  describe('that is created disabled, and only then made promotable', () => {
    async function cloneLater(world: World) {
      const { run, onBoth } = labOf(world);
      await onBoth('drbdadm down r0');
      await run('node1', `${TWO_NODE_CLUSTER}; pcs property set stonith-enabled=false`);
      await run('node1', 'pcs resource create data ocf:linbit:drbd drbd_resource=r0 --disabled; sleep 5');
      await run('node1', 'pcs resource promotable data meta notify=true; pcs resource enable data; sleep 30');
      return run;
    }

    it('fails its probe, and stays stopped until a cleanup', async () => {
      const run = await cloneLater(mirrored);
      const status = await run('node1', 'pcs status');
      expect(status).toMatch(/not configured.*expected clone-max .* but found unset/);
      expect(status).not.toContain('Promoted:');

      expect(await run('node1', 'pcs resource cleanup; sleep 30; pcs status')).toContain('Promoted:');
    });
  });

  it('recovers from a primary that was taken down outside the cluster', async () => {
    const { run, onBoth } = labOf(mirrored);
    await onBoth('drbdadm down r0');
    await run('node1', `${TWO_NODE_CLUSTER}; pcs property set stonith-enabled=false`);
    await run(
      'node1',
      'pcs resource create data ocf:linbit:drbd drbd_resource=r0 op monitor interval=9s role=Promoted promotable notify=true; sleep 60',
    );

    await onBoth('if drbdadm role r0 | grep -q ^Primary; then drbdadm down r0; fi');
    const status = await run('node1', 'sleep 90; pcs status');

    expect(status).toContain('Failed Resource Actions');
    expect(status).not.toContain('FAILED');
    expect((await onBoth('drbdadm role r0')).sort()).toEqual(['Primary\n', 'Secondary\n']);
  });

  it('has no timer while nothing happens', () => {
    expect(mirrored.queue.filter(({ type }) => type.startsWith('drbd'))).toEqual([]);
  });

  for (const { size, options } of sampleSizes(12, 40))
    it(
      `never loses a write in silence: both copies end with all of them, or stand alone (${size} cases)`,
      options,
      async () => {
        const actions = [
          'write',
          'write',
          'write',
          'reset',
          CUT,
          HEAL,
          'sleep 12',
          ...['disconnect', 'adjust', 'down', 'detach', 'primary', 'secondary'].map((verb) => `drbdadm ${verb} r0`),
        ];
        const steps = fc.array(fc.tuple(fc.constantFrom(...NODES), fc.constantFrom(...actions)), {
          minLength: 6,
          maxLength: 14,
        });
        const ends = new Set<string>();
        const property = fc.property(steps, async (course) => {
          const { attempt, run, onBoth } = labOf(mirrored);
          const written: string[] = [];
          for (const [at, [node, action]] of course.entries()) {
            if (action === 'reset') await run('host', `virsh reset ${node}; sleep 20`);
            else if (action !== 'write') await attempt(node, action);
            else if ((await attempt(node, writing(`f${at}`))).status === 0) written.push(`f${at}`);
          }
          await onBoth(`${HEAL}; drbdadm secondary r0; drbdadm down r0 || true`);
          await onBoth('drbdadm adjust r0');
          const state = await run('node1', 'sleep 40; drbdadm cstate r0');
          ends.add(state);
          const copies = await onBoth(`drbdadm down r0; ${listing('/dev/vdb')}`);
          expect(new Set(copies.join('').match(/\w+/g))).toEqual(new Set(written));
          if (state === 'Connected\n') expect(copies[0]).toBe(copies[1]);
          else expect(await run('node1', 'dmesg')).toContain('Split-Brain detected but unresolved');
        });
        await fc.assert(property, { seed: 10, numRuns: size });
        expect([...ends].sort()).toEqual(['Connected\n', 'StandAlone\n']);
      },
    );

  it('gives up the changes of the side that is told to, after a split brain', async () => {
    const { run, onBoth, configure } = labOf(mirrored);
    await configure('handlers { split-brain "touch /root/$DRBD_RESOURCE"; }');
    await run('node1', CUT);
    await onBoth(writing('$(hostname -s)'));
    expect(await run('node1', `${HEAL}; sleep 2; drbdadm cstate r0; ls /root/r0`)).toBe('StandAlone\n/root/r0\n');
    await run('node1', 'drbdadm connect --discard-my-data r0');
    await run('node2', 'drbdadm connect r0; drbdadm wait-sync r0');
    expect(await onBoth(listing('/dev/drbd0'))).toEqual(['node2\n', 'node2\n']);
  });

  it('settles a split brain by its policy', async () => {
    const { run, onBoth, configure } = labOf(mirrored);
    await configure('net { after-sb-1pri discard-secondary; }');
    await run('node1', `${CUT}; drbdadm primary r0`);
    await onBoth(writing('$(hostname -s)'));
    await run('node1', `${HEAL}; drbdadm wait-sync r0; drbdadm secondary r0`);
    expect(await run('node2', listing('/dev/drbd0'))).toBe('node1\n');
  });

  it('keeps its connection when firewalld closes the port, until it next connects', async () => {
    const { run } = labOf(mirrored);
    await run('node1', 'firewall-cmd --permanent --remove-port=7788/tcp; firewall-cmd --reload; sleep 60');
    await run('node1', writing('late'));
    expect(await run('node1', 'drbdadm cstate r0')).toBe('Connected\n');
    expect(await run('node2', listing('/dev/drbd0'))).toBe('late\n');

    await run('node1', 'drbdadm disconnect r0; drbdadm connect r0; sleep 60');
    expect(await run('node1', 'drbdadm cstate r0')).toBe('Connecting\n');
  });

  it('keeps a diskless primary connected only while the peer has UpToDate data', async () => {
    const { run, attempt } = labOf(mirrored);
    await run('node1', 'drbdadm primary r0; drbdadm detach r0');
    expect((await attempt('node1', 'drbdadm disconnect r0')).stderr).toContain('Need access to UpToDate data');

    await run('node1', CUT);
    await run('host', 'virsh reset node2; sleep 60');
    await run('node2', 'drbdadm detach r0');
    await run('node1', `${HEAL}; sleep 5`);
    expect(await run('node1', 'drbdadm cstate r0; drbdadm dstate r0')).toBe('Connected\nDiskless/Diskless\n');
    await run('node1', 'drbdadm disconnect r0');
  });

  it('lets two primaries overwrite each other on an XFS', async () => {
    const { attempt, onBoth, configure } = labOf(mirrored);
    await configure('net { allow-two-primaries; }');
    await onBoth('mount /dev/drbd0 /mnt');
    await onBoth('touch /mnt/$HOSTNAME; umount /mnt');
    expect((await attempt('node1', 'mount /dev/drbd0 /mnt; ls /mnt')).stdout.match(/node\d/g)).toEqual(['node2']);
  });

  it('finds by a verify what was written past it', async () => {
    const { run, configure } = labOf(mirrored);
    await configure('net { verify-alg sha1; }');
    const verify = 'drbdadm wait-sync r0; drbdadm verify r0; drbdadm wait-sync r0; drbdsetup status -s';
    expect(await run('node2', verify)).toContain('out-of-sync:0 ');
    await run('node2', 'drbdadm down r0; mount -t xfs /dev/vdb /mnt; touch /mnt/stray; umount /mnt; drbdadm up r0');
    expect(await run('node2', verify)).toContain('out-of-sync:4 ');
    expect(await run('node2', `drbdadm invalidate r0; ${verify}`)).toContain('out-of-sync:0 ');
  });

  it('fails over under Pacemaker, but not to a copy that has missed writes', async () => {
    const { simulation, run, onBoth, configure } = labOf(mirrored);
    await configure(FENCING);
    await onBoth('systemctl disable --now drbd');
    await run(
      'node1',
      `set -e; pcs host auth -u hacluster -p centos node{1,2}.example.com
      pcs cluster setup duo node{1,2}.example.com --start --wait; pcs property set stonith-enabled=false
      pcs resource create data ocf:linbit:drbd drbd_resource=r0 promotable clone-max=2 notify=true
      pcs resource create fs Filesystem device=/dev/drbd0 directory=/mnt fstype=xfs --disabled
      pcs constraint colocation add fs with Promoted data-clone; pcs constraint order promote data-clone then start fs
      pcs resource enable fs; sleep 60; echo kept > /mnt/a; sync`,
    );
    const stale = labOf(simulation.world);
    // Without its resource file the agent fails every action. A failed notification must not hold up the stop.
    const unconfigured = labOf(simulation.world);
    await unconfigured.run('node2', 'pcs node standby; sleep 30; rm /etc/drbd.d/r0.res; pcs node unstandby; sleep 30');
    expect(await unconfigured.run('node2', 'journalctl | grep -c "Result of notify.*not installed"')).toMatch(/^\d\n/);
    expect(await unconfigured.run('node1', 'pcs status')).not.toContain('notify');

    await run('host', 'virsh destroy node1; sleep 60');
    expect(await run('node2', 'cat /mnt/a')).toBe('kept\n');

    await stale.run('node1', `${CUT}; touch /mnt/b; sync; sleep 5; pcs node standby; sleep 60`);
    expect(await stale.run('node2', 'drbdadm role r0')).toBe('Secondary\n');
    await stale.run('node1', `${HEAL}; pcs node unstandby; sleep 60; pcs node standby; sleep 60`);
    expect(await stale.run('node2', 'ls /mnt')).toBe('a\nb\n');
  });

  it("bars both nodes from promotion if they aren't named like their hosts", async () => {
    const { simulation, run, onBoth, configure } = labOf(mirrored);
    await configure(FENCING);
    await onBoth('systemctl disable --now drbd');
    await run(
      'node1',
      `set -e; pcs host auth -u hacluster -p centos node1 node2
      pcs cluster setup duo node1 node2 --start --wait; pcs property set stonith-enabled=false
      pcs resource create data ocf:linbit:drbd drbd_resource=r0 promotable clone-max=2 notify=true; sleep 60`,
    );
    expect((await onBoth('drbdadm role r0')).sort()).toEqual(['Primary\n', 'Secondary\n']);

    await run('node1', `${CUT}; drbdadm disconnect --force r0; drbdadm connect r0; sleep 90`);
    expect(await onBoth('drbdadm role r0')).toEqual(['Secondary\n', 'Secondary\n']);

    const { world } = simulation;
    const causes = clustersOf(world).flatMap((cluster) => misnamedNodes(siteOf(world, cluster)));
    expect(causes).toMatchObject([{ kind: 'drbd-node-names' }]);
  });
});
