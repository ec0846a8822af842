/** Worlds that no lab builds, in which a likely claim about the storage would be false. */
import { beforeAll, expect, test, vi } from 'vitest';
import { concealed } from '../../../../src/engine/feeds/concealment';
import { attemptPolicy } from '../../../../src/engine/policy/attempt-policy';
import type { PublicView } from '../../../../src/engine/view';
import { startWorld } from '../../../../src/lab/worlds/worlds';
import { rightOf } from '../../../../src/pages/student/topology/layout/geometry';
import { sentenceOf } from '../../../../src/pages/student/topology/statements/sentence';
import { statementsOf } from '../../../../src/pages/student/topology/statements/statements';
import { factsOf } from '../../../../src/pages/student/topology/storage/facts/facts';
import { factMessages } from '../../../../src/pages/student/topology/storage/facts/messages';
import { storageOf, storageSources } from '../../../../src/views/storage/storage';
import type { World } from '../../../../src/world/world';
import { courseLab } from '../../changes/attempt';
import { expectWellPlaced, pictureOf } from './placed';
import { after, viewOf } from './play-lab';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const IQN = 'iqn.2023-02.com.example';
const GROUP = `targetcli iscsi/${IQN}:san/tpg1`;
const DISCOVER = 'iscsiadm -m discovery -t sendtargets -p 192.168.90.140';
const MOUNT = 'mkfs.xfs /dev/sdb; mount /dev/sdb /mnt; sync';

let loggedIn: World;

beforeAll(async () => {
  loggedIn = await after(
    (await courseLab('iscsi')).start,
    `node4# dnf -y install targetcli; firewall-cmd --add-service=iscsi-target
node4# targetcli backstores/fileio create data /var/data.img 1G; targetcli iscsi/ create ${IQN}:san
node4# ${GROUP}/luns create /backstores/fileio/data; ${GROUP}/acls create ${IQN}:one
node1# dnf -y install iscsi-initiator-utils; echo InitiatorName=${IQN}:one > /etc/iscsi/initiatorname.iscsi
node1# ${DISCOVER} --login; sleep 2`,
  );
});

const viewAfter = async (script: string, world = loggedIn) => viewOf(await after(world, script));
const titleOf = (view: PublicView) => sentenceOf(view, 'en').title;
const kindsOf = (view: PublicView) => statementsOf(view).map(({ kind }) => kind);

const factsAbout = (view: PublicView, title: string) =>
  [...factsOf(view, factMessages.en).values()].find((facts) => facts.title === title)?.sentences;

test('a target that is meant for others is no missing ACL', async () => {
  const world = await after(loggedIn, `node4# targetcli iscsi/ create ${IQN}:other\nnode1# ${DISCOVER}`);

  expect(titleOf(await viewOf(world))).toBe('node1 is logged in over iSCSI');
  expect(titleOf(await viewAfter('node1# iscsiadm -m node --logout', world))).toBe('node4 exports 1 LUN');
});

test('a node record can present an initiator name of its own', async () => {
  const world = await after(
    loggedIn,
    `node1# iscsiadm -m node --logout
node4# ${GROUP}/acls delete ${IQN}:one; ${GROUP}/acls create ${IQN}:two`,
  );
  const renamed = await after(world, `node1# iscsiadm -m node -o update -n iface.initiatorname -v ${IQN}:two`);

  expect(titleOf(await viewOf(world))).toBe('node4 has no ACL for node1');
  expect(titleOf(await viewOf(renamed))).toBe('node4 exports 1 LUN');
  expect(titleOf(await viewAfter('node1# iscsiadm -m node --login', renamed))).toBe('node1 is logged in over iSCSI');
});

const RENAMED = `node1# iscsiadm -m node --logout
node4# ${GROUP}/acls delete ${IQN}:one; ${GROUP}/acls create ${IQN}:two
node1# echo InitiatorName=${IQN}:two > /etc/iscsi/initiatorname.iscsi; iscsiadm -m node --login`;

test('an ACL for a name that iscsid has yet to read is not said to be missing', async () => {
  const world = await after(loggedIn, RENAMED);
  const mistyped = await viewAfter(`node1# echo InitiatorName=${IQN}:tow > /etc/iscsi/initiatorname.iscsi`, world);
  const restarted = await viewAfter('node1# systemctl restart iscsid; iscsiadm -m node --login', world);

  expect(titleOf(await viewOf(world))).toBe('iscsid on node1 uses the old name');
  expect(titleOf(mistyped)).toBe('node4 has no ACL for node1');
  expect(titleOf(restarted)).toBe('node1 is logged in over iSCSI');
});

test('a refused login is still drawn in the room that its card leaves on a laptop', async () => {
  const picture = pictureOf(await viewAfter(RENAMED), { width: 428, height: 310 });
  const pieces = picture?.storage;

  expect(picture?.fits).toBe(true);
  expect(pieces?.marks.map(({ kind }) => kind)).toEqual(['cross']);
  expect(pieces?.parts.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['session', 'door', 'lun']));
});

test('no wire reaches the disk of a deleted LUN, and every ACL has a sign', async () => {
  const reaching = async (script: string) => {
    const { stores, storage } = pictureOf(await viewOf(await after(loggedIn, script))) ?? expect.unreachable();
    const top = stores[0]?.box.top ?? expect.unreachable();

    expect(new Set(storage.parts.flatMap((part) => (part.kind === 'door' ? part.label !== '' : [])))).toEqual(
      new Set([true]),
    );
    return storage.lines.some(({ points }) => points.some(([, y]) => y >= top));
  };

  expect(await reaching('node1# true')).toBe(true);
  expect(await reaching(`node4# ${GROUP}/luns delete lun0`)).toBe(false);
  expect(await reaching(`node1# ${MOUNT}\nnode4# ${GROUP}/luns delete lun0`)).toBe(false);
});

test('writes to a deleted LUN fail at its disk, while the session stays up', async () => {
  const world = await after(loggedIn, `node1# ${MOUNT}\nnode4# ${GROUP}/luns delete lun0`);
  const view = await viewOf(world);
  const { units, storage } = pictureOf(view) ?? expect.unreachable();
  const edge = units.find(({ key }) => key === 'node4')?.box.top ?? expect.unreachable();
  const wires = storage.lines.filter(({ points }) => points.some(([, y]) => y < edge));

  expect(wires.map(({ tone }) => tone)).toEqual(['idle']);
  expect(storage.marks.map(({ kind, at: [, y] }) => [kind, y > edge])).toEqual([['cross', true]]);
  expect(titleOf(view)).toBe('Writes to /mnt fail on node1');
});

test('a layer lies only above what it rests on', async () => {
  const view = await viewAfter(`node4# targetcli backstores/fileio create more /var/more.img 1G
node4# ${GROUP}/luns create /backstores/fileio/more
node1# iscsiadm -m session --rescan; sleep 2; parted -s /dev/sdb mklabel gpt mkpart a 0% 100%
node1# vgcreate g /dev/sdb1 /dev/sdc; lvcreate -L 400M -n aa g /dev/sdb1; lvcreate -L 1200M -n cc g
node1# mkfs.xfs /dev/g/aa; mount /dev/g/aa /mnt`);
  const cells = pictureOf(view)?.storage.parts.filter((part) => part.kind === 'layer') ?? [];
  const under = (name: string) => {
    const { box } = cells.find(({ layer }) => layer.name === name) ?? expect.unreachable();
    const isUnder = (other: typeof box) =>
      other.top > box.top && other.left < rightOf(box) && box.left < rightOf(other);
    return cells.flatMap((cell) => (isUnder(cell.box) ? cell.layer.name : []));
  };

  expectWellPlaced(view);
  expect(under('sdb1')).toEqual(['sdb']);
  expect(under('/mnt')).toEqual(['sdb', 'sdb1', 'aa']);
  expect(under('cc')).toContain('sdc');
});

test('a backstore in two targets makes two LUNs', async () => {
  const view = await viewAfter(`node1# iscsiadm -m node --logout
node4# targetcli iscsi/ create ${IQN}:other; targetcli iscsi/${IQN}:other/tpg1/luns create /backstores/fileio/data`);

  expect(titleOf(view)).toBe('node4 exports 2 LUNs');
});

test('a challenge draws no ACL as unfit, since it withholds whom each one fits', async () => {
  const world = await after(loggedIn, `node1# iscsiadm -m node --logout\nnode4# ${GROUP}/acls create ${IQN}:typo`);
  const view = await viewOf(world);
  const challenge = concealed(world, view, attemptPolicy({ progress: world.lab, mode: 'challenge' }));
  const sparesIn = (each: PublicView) =>
    pictureOf(each)?.storage.parts.flatMap((part) => (part.kind === 'door' ? part.isSpare : []));

  expect(sparesIn(view)).toEqual([false, true]);
  expect(sparesIn(challenge)).toEqual([false, false]);
});

test('a challenge gives no partial list of the machines that have an ACL', async () => {
  const world = await after(
    loggedIn,
    `node4# ${GROUP}/acls create ${IQN}:two
node2# dnf -y install iscsi-initiator-utils; echo InitiatorName=${IQN}:two > /etc/iscsi/initiatorname.iscsi`,
  );
  const view = await viewOf(world);
  const challenge = concealed(world, view, attemptPolicy({ progress: world.lab, mode: 'challenge' }));

  expect(factsAbout(view, 'iSCSI target')?.[1]).toMatch(/^It has ACLs for node[12], node[12]\.$/);
  expect(factsAbout(challenge, 'iSCSI target')).toEqual([`node4 serves the target ${IQN}:san.`]);
});

test('a disk whose target is off is not said to be exported', async () => {
  const view = await viewAfter('host# virsh destroy node4; sleep 20');

  expect(factsAbout(await viewOf(loggedIn), 'LUN 0')).toEqual(['The backstore data is exported as LUN 0.']);
  expect(factsAbout(view, 'LUN 0')).toEqual(['The initiators know the disk data as LUN 0.']);
});

test('only a volume that has been read is said to have no file system', async () => {
  const view = await viewAfter(`node1# vgcreate g /dev/sdb; lvcreate -L 400M -n data g; lvcreate -L 100M -n blank g
node1# mkfs.xfs /dev/g/data; lvcreate -s -L 100M -n snap g/data`);
  const volumes = [...factsOf(view, factMessages.en).values()].filter(({ id }) => id.startsWith('volume'));

  expect(volumes.map(({ sentences }) => sentences[1])).toEqual(['It holds xfs.', 'It has no file system.', undefined]);
});

test('a system ID that two machines have names no owner', async () => {
  const claim = `dnf -y install lvm2; echo 'global { system_id_source = "lvmlocal" } local { system_id = "same" }' > /etc/lvm/lvmlocal.conf`;
  const world = await after(loggedIn, `node1# ${claim}; vgcreate g /dev/sdb`);

  expect(titleOf(await viewOf(world))).toBe('node1 owns the volume group g');
  expect(factsAbout(await viewAfter(`node2# ${claim}`, world), 'System ID')).toEqual([
    'The group has the system ID same.',
  ]);
});

test('a frozen machine is not said to run, or to be logged in', async () => {
  const world = await after(
    loggedIn,
    `node4# ${GROUP}/acls create ${IQN}:two
node1# ${MOUNT}
node2# dnf -y install iscsi-initiator-utils sg3_utils; echo InitiatorName=${IQN}:two > /etc/iscsi/initiatorname.iscsi
node2# ${DISCOVER} --login; sleep 2; sg_persist -noI -S b /dev/sdb; sg_persist -noR -T 5 -K b /dev/sdb`,
  );
  const frozen = await viewAfter('host# virsh suspend node1', world);

  expect(kindsOf(await viewOf(world))).toContain('writes-refused');
  expect(titleOf(frozen)).toBe('node2 is logged in over iSCSI');
});

test('no writes travel from a read-only NFS mount, or from a frozen client', async () => {
  const world = await after(
    loggedIn,
    `node1-2# dnf -y install nfs-utils
node1# ${MOUNT}; echo '/mnt *(rw)' > /etc/exports; systemctl start nfs-server; firewall-cmd --add-service=nfs`,
  );
  const flowAfter = async (script: string) =>
    (await viewAfter(script, world)).storage.layers.find(({ kind }) => kind === 'share')?.flow;
  const mount = 'node2# mount 192.168.90.110:/mnt /mnt';

  expect(await flowAfter(mount)).toBe('writes');
  expect(await flowAfter(`${mount} -o ro`)).toBe('idle');
  expect(await flowAfter(`${mount}\nhost# virsh suspend node2`)).toBe('idle');
});

async function onTwoPaths(): Promise<World> {
  const settings = 'defaults {\\n user_friendly_names yes\\n no_path_retry 20\\n}\\n';
  return after(
    await startWorld('after-portals', 1),
    `node1# dnf -y install iscsi-initiator-utils device-mapper-multipath; printf '${settings}' > /etc/multipath.conf
node1# echo InitiatorName=${IQN}:node1.init > /etc/iscsi/initiatorname.iscsi
node1# ${DISCOVER} --login; systemctl start multipathd; sleep 6
node1# mkfs.xfs /dev/mapper/mpatha; sync`,
  );
}

test('writes are said to go on over another path only if there are any', async () => {
  const world = await after(await onTwoPaths(), 'node4# nmcli device disconnect eth1; sleep 40');

  expect(kindsOf(await viewAfter('node1# mount /dev/mapper/mpatha /mnt', world))).toContain('path-lost');
  expect(kindsOf(await viewAfter('node1# mount -o ro /dev/mapper/mpatha /mnt', world))).not.toContain('path-lost');
});

function isDerivedAgain(earlier: World, later: World): boolean {
  const sources = storageSources(earlier);
  return storageSources(later).some((part, at) => part !== sources[at]);
}

test('the view is derived again when a multipath device stops queueing', async () => {
  const queueing = await after(await onTwoPaths(), 'host# virsh destroy node4; sleep 40');
  const expired = { ...queueing, now: queueing.now + 600_000 };
  const obstacleIn = (world: World) => storageOf(world).layers.find(({ kind }) => kind === 'multipath')?.obstacle;

  expect([queueing, expired].map(obstacleIn)).toEqual(['blocked', 'io-error']);
  expect(isDerivedAgain(queueing, expired)).toBe(true);
});

test('the view is derived again when a file system is remounted', async () => {
  const mounted = await after(loggedIn, `node1# ${MOUNT}`);
  const remounted = await after(mounted, 'node1# mount -o remount,ro /mnt');

  expect([mounted, remounted].map((world) => storageOf(world).layers[0]?.flow)).toEqual(['writes', 'idle']);
  expect(isDerivedAgain(mounted, remounted)).toBe(true);
});
