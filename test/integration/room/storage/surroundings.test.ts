/** Storage beside the other things that a cluster can have, and in drills. */
import { expect, test, vi } from 'vitest';
import { formsOf } from '../../../../src/drills/choose';
import { drillLab } from '../../../../src/drills/drill-lab';
import { builtInCauses } from '../../../../src/drills/library';
import { concealed } from '../../../../src/engine/feeds/concealment';
import type { PublicView } from '../../../../src/engine/view';
import { readLab } from '../../../../src/lab/format/read-lab';
import { labWorld } from '../../../../src/lab/worlds/lab-world';
import { startWorld } from '../../../../src/lab/worlds/worlds';
import { cabledNics } from '../../../../src/pages/student/topology/layout/ports';
import { sceneOf } from '../../../../src/pages/student/topology/scene/scene';
import { isAboutStorage } from '../../../../src/pages/student/topology/storage/load';
import { storageSceneOf } from '../../../../src/pages/student/topology/storage/scene/scene';
import type { MachineView } from '../../../../src/views/cluster-view';
import type { StackLayer } from '../../../../src/views/storage/storage-view';
import { expectWellPlaced, pictureOf } from './placed';
import { after, checkWorlds, viewOf } from './play-lab';

vi.setConfig({ testTimeout: 120_000 });

const SHARE_DISK = `host# cd /var/lib/libvirt/images; qemu-img create -f raw data.img 1G; for n in node1 node2; do virsh attach-disk $n $PWD/data.img vdc --mode shareable --persistent; done
node1# mkfs.xfs /dev/vdc; mount /dev/vdc /mnt; sync`;

const drawn = (view: PublicView) => pictureOf(view) ?? expect.unreachable();

test.for(['qdevice', 'sites'])('a shared disk is drawn with every machine of the cluster %s', async (cluster) => {
  const world = await after(await startWorld(`after-practice-${cluster}`, 1), SHARE_DISK);
  const view = await viewOf(world);
  const members = Object.values(view.machines).filter(
    ({ site, roles = [] }) => site || roles.includes('qnetd') || roles.includes('arbitrator'),
  );

  expect(isAboutStorage(view, {})).toBe(true);
  expect(await checkWorlds([world])).toBe(1);
  expect(drawn(view).storage.marks.map(({ kind }) => kind)).toEqual(['write']);
  expect(drawn(view).units.map(({ key }) => key)).toEqual(expect.arrayContaining(members.map(({ name }) => name)));
});

test('an idle mirror gives way to a volume on a shared image, unless its copies have diverged', async () => {
  const script = `${SHARE_DISK.split('\n')[0]}
node1# pcs property set stop-all-resources=true; sleep 30
node1# dnf -y install lvm2; vgcreate g /dev/vdc; lvcreate -L 100M -n data g`;
  const view = await viewOf(await after(await startWorld('after-practice-drbd', 1), script));
  const volume = { hasDiverged: true } as NonNullable<MachineView['drbd']>[number];
  const node1 = { ...(view.machines.node1 as MachineView), drbd: [volume] };
  const kindsIn = (each: PublicView) => storageSceneOf(each, sceneOf(view), {})?.scene.stores.map(({ kind }) => kind);

  expect(drawn(view).storage.parts.filter(({ kind }) => kind === 'volume')).toHaveLength(1);
  expect(kindsIn(view)).not.toContain('copy');
  expect(kindsIn({ ...view, machines: { ...view.machines, node1 } })).toContain('copy');
});

test('every cable of a node and of its target has a plug', async () => {
  const view = await viewOf(await startWorld('after-practice-san', 1));
  const { units, storage } = drawn(view);
  const cables = units.flatMap(({ key, machine }) =>
    machine ? cabledNics(machine).map(({ nic }) => `${key} ${nic.name}`) : [],
  );

  expect(cables.length).toBeGreaterThan(units.length);
  expect(storage.plugs.map(({ machine, nic }) => `${machine} ${nic.name}`).sort()).toEqual(cables.sort());
});

test('NFS clients that do not fit are counted, and one that waits is kept', async () => {
  const view = await viewOf(await after(await startWorld('after-exports', 1), 'node4# mount 192.168.90.250:/srv /mnt'));
  const share = view.storage.layers.find(({ kind }) => kind === 'share') ?? expect.unreachable();
  const others = ['a', 'b', 'c', 'd'].map(
    (machine): StackLayer => ({ ...share, id: machine, machine, obstacle: machine === 'd' ? 'no-server' : undefined }),
  );
  const layers = [
    ...view.storage.layers.map((each) => (each === share ? { ...each, obstacle: undefined } : each)),
    ...others,
  ];
  const crowded = { ...view, storage: { ...view.storage, layers } };

  expectWellPlaced(crowded);
  expect(drawn(crowded).storage.frames.flatMap(({ kind, name }) => (kind === 'switch' ? [] : name))).toEqual([
    'node4',
    'd',
    '+3',
  ]);
});

test.for([
  ['/srv', 'node2 mount'],
  ['/opt', 'node1 directory'],
])('after a failover, a file that a client wrote to %s is drawn where it lies', async ([path, place]) => {
  const world = await after(
    await startWorld('after-exports', 1),
    `node4# mount 192.168.90.250:${path} /mnt; echo hello > /mnt/note; sync
node2# pcs node standby node1 --wait
node4# ls /mnt`,
  );
  const layers = drawn(await viewOf(world)).storage.parts.flatMap((part) => (part.kind === 'layer' ? part.layer : []));

  expect(await checkWorlds([world])).toBe(1);
  expect(layers.flatMap(({ machine, kind, files }) => (files?.length ? `${machine} ${kind}` : []))).toEqual([place]);
});

test.for([
  { source: 'the root of an NFSv4 server', script: 'node4# mount 192.168.90.250:/ /mnt', local: ['/opt'] },
  {
    source: 'a server outside the cluster',
    script: `node4# systemctl stop firewalld; systemctl start nfs-server; exportfs '*:/media'
node1# mount 192.168.90.140:/media /mnt
node2# touch /media/own`,
    local: [],
  },
])('after a mount of $source, a node has only the local directories that it exports', async ({ script, local }) => {
  const { layers } = (await viewOf(await after(await startWorld('after-exports', 1), script))).storage;

  expect(layers.filter(({ kind }) => kind === 'share')).toMatchObject([{ path: '/mnt', state: 'used' }]);
  expect(layers.flatMap(({ kind, path }) => (kind === 'directory' ? path : []))).toEqual(local);
});

test('a directory deep in a failed volume is not taken for a local one', async () => {
  const world = await after(
    await startWorld('after-exports', 1),
    `node1# mkdir -p /srv/a/b; sync
node4# mount 192.168.90.250:/srv/a/b /mnt
node1# pcs property set maintenance-mode=true; echo 1 > /sys/block/sdb/device/delete; touch /srv/new; sync`,
  );
  const { layers } = (await viewOf(world)).storage;

  expect(layers.filter(({ kind }) => kind === 'mount')).toMatchObject([{ path: '/srv', obstacle: 'io-error' }]);
  expect(layers.filter(({ kind }) => kind === 'directory')).toEqual([]);
});

test('of two nested mounts, only the inner one has the clients’ files', async () => {
  const world = await after(
    await startWorld('after-exports', 1),
    `node1# mkdir /srv/inner; mkfs.xfs -f /dev/sdc; mount /dev/sdc /srv/inner; exportfs -o rw,no_root_squash '*:/srv/inner'
node4# mount -o vers=4 192.168.90.250:/srv/inner /mnt; touch /mnt/note; sync`,
  );
  const { layers } = (await viewOf(world)).storage;

  expect(layers.flatMap(({ path, files }) => (files?.includes('note') ? path : []))).toEqual(['/srv/inner']);
});

async function drillView(id: string): Promise<PublicView> {
  const cause = builtInCauses().find((each) => each.id === id) ?? expect.unreachable();
  const drill = formsOf(cause, 1).find(({ base }) => base === 'san') ?? expect.unreachable();
  const lab = readLab(null, drillLab(drill));
  const world = await labWorld(lab, 1, async () => lab);
  const view = await viewOf(world);

  return concealed(world, {
    ...view,
    lab: { isDrill: true, goals: [], machines: lab.machines } as unknown as PublicView['lab'],
  });
}

test('drills with different faults of the storage draw it alike', async () => {
  const looks = [];

  for (const cause of ['target-not-enabled', 'portal-firewall', 'initiator-name', 'single-path', 'volume-renamed']) {
    const view = await drillView(cause);
    const { stores, storage } = drawn(view);

    expect(isAboutStorage(view, {}), cause).toBe(true);
    looks.push({
      others: [...stores, ...storage.parts, ...storage.plugs],
      lines: storage.lines.map(({ tone, cutAt }) => cutAt ?? tone),
      marks: storage.marks.map(({ kind }) => kind),
      frames: storage.frames.map(({ kind }) => kind),
    });
  }

  for (const look of looks)
    expect(look).toEqual({ others: [], lines: ['idle', 'idle'], marks: ['unknown', 'unknown'], frames: ['closed'] });
});
