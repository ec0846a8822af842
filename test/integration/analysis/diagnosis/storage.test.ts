import { beforeAll, describe, expect, test } from 'vitest';
import { type CauseKind, diagnose, type Symptom } from '../../../../src/analysis/diagnosis/index';
import { startWorld } from '../../../../src/lab/worlds/worlds';
import type { World } from '../../../../src/world/world';
import { played } from './testing';

const onBoth = (command: string) => [`node1# ${command}`, `node2# ${command}`];
const on = (node: string, resource: string): Symptom => ({ kind: 'resource', resource, node });
const CLUSTER: Symptom = { kind: 'cluster' };

let unfenced: World;
let base: World;

beforeAll(async () => {
  unfenced = await played(
    await startWorld('san', 1),
    ...onBoth('dnf install -y fence-agents-virsh'),
    'node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com',
    'node1# pcs cluster setup duo node1.example.com node2.example.com --start --wait=120',
  );
  base = await played(
    unfenced,
    "node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2'",
  );
}, 120_000);

/** Expects a cause, and returns the world after its fix or else after `repair`, in which it must be gone. */
async function repaired(world: World, symptom: Symptom, kind: CauseKind, says: string, ...repair: string[]) {
  const [cause] = await diagnose(world, symptom);
  expect(cause).toMatchObject({ kind, text: { en: expect.stringContaining(says) } });
  expect(cause?.fix === undefined).toBe(repair.length > 0);
  const after = await played(world, ...(cause?.fix ? [`${cause.fix.machine}# ${cause.fix.text}`] : repair));
  expect((await diagnose(after, symptom)).map(({ text }) => text.en)).not.toContain(cause?.text.en);
  return after;
}

describe('each mistake is found in turn, until the cluster is sound', { timeout: 120_000 }, () => {
  test('NFS', async () => {
    let world = await played(
      base,
      'node2# dnf remove -y nfs-utils',
      'node1# mkfs.xfs /dev/sdb',
      'node1# pcs resource create fs Filesystem device=/dev/sdb directory=/srv fstype=xfs --group nfs',
      'node1# pcs resource create share exportfs clientspec=192.168.90.0/24 directory=/srv/files fsid=0 --group nfs',
    );
    world = await repaired(world, on('node2', 'share'), 'program-missing', '/usr/sbin/exportfs');
    world = await repaired(world, on('node1', 'share'), 'no-directory', '/srv/files');
    expect(await diagnose(world, CLUSTER)).toEqual([]);
  });

  test('GFS2 on a shared volume group', async () => {
    let world = await played(
      base,
      ...onBoth('dnf install -y --enablerepo=resilientstorage dlm lvm2-lockd gfs2-utils'),
      'node1# pcs resource create dlm ocf:pacemaker:controld --group locks; pcs resource create lockd lvmlockd --group locks; pcs resource clone locks interleave=true --wait=60',
      'node1# vgcreate --shared vg /dev/sdd && lvcreate -l 100%FREE -n lv vg && mkfs.gfs2 -O -j1 -p lock_dlm -t other:data /dev/vg/lv',
      'node1# pcs resource create lv LVM-activate vgname=vg activation_mode=shared vg_access_mode=lvmlockd --group data; pcs resource clone data interleave=true',
    );
    world = await repaired(world, on('node2', 'lv'), 'exclusive-lock', 'node1');
    world = await played(
      world,
      'node1# pcs resource create fs Filesystem device=/dev/vg/lv directory=/srv fstype=gfs2 --group data',
    );
    world = await repaired(world, on('node1', 'fs'), 'lock-table', 'other:data');
    world = await repaired(world, CLUSTER, 'no-journal', 'it has 1');
    expect(await diagnose(world, CLUSTER)).toEqual([]);
  });

  test('multipath', async () => {
    let world = await played(
      base,
      'node4# ip addr add 192.168.122.240/24 dev eth0',
      'node1# mkfs.xfs /dev/sdb',
      ...onBoth('dnf install -y device-mapper-multipath; iscsiadm -m discovery -t st -p 192.168.122.240 -l'),
      'node1# mpathconf --enable --with_multipathd y',
      'node1# pcs resource create fs Filesystem device=/dev/sdb directory=/srv fstype=xfs',
    );
    world = await repaired(world, on('node1', 'fs'), 'multipath-member', '/dev/mapper/mpatha');
    world = await repaired(world, on('node2', 'fs'), 'multipath-off', 'multipathd');
    expect(await diagnose(world, CLUSTER)).toEqual([]);
  });

  test('DRBD', async () => {
    const configure = `echo 'resource r0 { device /dev/drbd0; disk /dev/vdb; meta-disk internal; on node1.example.com { address 192.168.90.110:7788; } on node2.example.com { address 192.168.90.120:7788; } }' > /etc/drbd.d/r0.res`;
    const cleanup = 'node1# pcs resource cleanup; sleep 20';
    let world = await played(
      base,
      'host# for n in node1 node2; do f=/var/lib/libvirt/images/$n-b.img; qemu-img create -f raw $f 400M; virsh attach-disk $n $f vdb --persistent; done',
      ...onBoth('dnf -y install elrepo-release; dnf -y install kmod-drbd9x'),
      `node1# ${configure}; drbdadm create-md r0`,
      'node1# pcs resource create r0 ocf:linbit:drbd drbd_resource=r0 promotable clone-max=2 notify=true',
    );
    world = await repaired(world, on('node2', 'r0'), 'drbd-setup', 'no resources defined', `node2# ${configure}`);
    world = await repaired(
      world,
      on('node2', 'r0'),
      'drbd-setup',
      'no DRBD metadata',
      'node2# drbdadm create-md r0',
      cleanup,
    );
    world = await repaired(world, CLUSTER, 'port-closed', '7788/tcp');
    const withFilesystem = await played(
      world,
      'node1# pcs resource create fs Filesystem device=/dev/drbd0 directory=/srv fstype=xfs',
    );
    const format = 'node1# drbdadm primary --force r0; mkfs.xfs /dev/drbd0; drbdadm wait-sync r0';
    world = await repaired(withFilesystem, on('node1', 'fs'), 'drbd-no-data', 'Inconsistent', format);
    const order =
      'node1# pcs constraint order promote r0-clone then fs; pcs constraint colocation add fs with Promoted r0-clone';
    world = await repaired(world, on('node1', 'fs'), 'missing-order', 'promotion of r0', order, cleanup);
    expect(await diagnose(world, CLUSTER)).toEqual([]);

    const apart = await played(world, 'node2# drbdadm disconnect r0');
    const kindsIn = async (moment: World) => (await diagnose(moment, CLUSTER)).map(({ kind }) => kind);
    expect(await kindsIn(apart)).toContain('drbd-standalone');
    const split = await played(
      apart,
      'node1# pcs property set maintenance-mode=true',
      ...onBoth(
        'drbdadm primary --force r0; mountpoint -q /srv || mount /dev/drbd0 /srv; touch /srv/$(hostname); sync',
      ),
    );
    expect(await kindsIn(split)).toContain('split-brain');
  });

  test('sbd', async () => {
    let world = await played(
      unfenced,
      ...onBoth('dnf install -y --enablerepo=highavailability sbd'),
      'node1# pcs cluster stop --all && pcs stonith sbd enable',
      "node2# sed -i 's|^SBD_WATCHDOG_DEV=.*|SBD_WATCHDOG_DEV=/dev/wd|' /etc/sysconfig/sbd",
    );
    world = await repaired(
      world,
      { kind: 'membership', node: 'node2' },
      'sbd-failed',
      '/dev/wd',
      'node2# sed -i s,/dev/wd,/dev/watchdog, /etc/sysconfig/sbd; pcs cluster start --all --wait=120',
    );
    const fencing: Symptom = { kind: 'fencing', node: 'node2' };
    world = await repaired(world, fencing, 'watchdog-timeout', 'stonith-watchdog-timeout');
    expect(await diagnose(world, fencing)).toEqual([]);
  });
});
