import { expect, test } from 'vitest';
import { concealed } from '../../../../src/engine/feeds/concealment';
import { attemptPolicy } from '../../../../src/engine/policy/attempt-policy';
import type { PublicView } from '../../../../src/engine/view';
import { startWorld } from '../../../../src/lab/worlds/worlds';
import { sentenceOf } from '../../../../src/pages/student/topology/statements/sentence';
import { factsOf } from '../../../../src/pages/student/topology/storage/facts/facts';
import { factMessages } from '../../../../src/pages/student/topology/storage/facts/messages';
import { isAboutStorage } from '../../../../src/pages/student/topology/storage/load';
import { Sandbox } from '../../../../src/simulation/scripts/sandbox';
import type { MachineView } from '../../../../src/views/cluster-view';
import { NO_STORAGE } from '../../../../src/views/storage/storage-view';
import type { World } from '../../../../src/world/world';
import { courseLab } from '../../changes/attempt';
import { expectWellPlaced, pictureOf } from './placed';
import { after, checkWorlds, solutionOf, viewOf } from './play-lab';

const SLOW = { timeout: 120_000 };

const piecesOf = (view: PublicView) => pictureOf(view)?.storage ?? expect.unreachable();

/** The named layers of a machine, from the bottom up. */
const stackOf = (view: PublicView, machine: string) =>
  piecesOf(view).parts.flatMap((part) =>
    part.kind === 'layer' && !part.isStub && part.layer.machine === machine
      ? `${part.layer.name} ${part.layer.state}`
      : [],
  );

const marksOf = (view: PublicView) => [...new Set(piecesOf(view).marks.map(({ kind }) => kind))].sort();

async function checked(world: World): Promise<PublicView> {
  expect(await checkWorlds([world])).toBe(1);
  return viewOf(world);
}

test('each command that builds a target changes the picture', SLOW, async () => {
  const group = 'targetcli iscsi/iqn.2023-02.com.example:san/tpg1';
  let world = await after(
    (await courseLab('iscsi')).start,
    `node4# dnf -y install targetcli; firewall-cmd --add-service=iscsi-target
node1# dnf -y install iscsi-initiator-utils; echo InitiatorName=iqn.2023-02.com.example:one > /etc/iscsi/initiatorname.iscsi`,
  );

  const pictures = [];
  const sentences = [];
  for (const line of [
    'node4# targetcli backstores/fileio create data /var/data.img 1G',
    'node4# targetcli iscsi/ create iqn.2023-02.com.example:san',
    `node4# ${group}/luns create /backstores/fileio/data`,
    'node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140',
    `node4# ${group}/acls create iqn.2023-02.com.example:one`,
    'node1# iscsiadm -m node --login; sleep 2',
    'node1# parted -s /dev/sdb mklabel gpt mkpart a 0% 50%',
    'node1# pvcreate /dev/sdb1',
    'node1# vgcreate my-group /dev/sdb1',
    'node1# lvcreate -L 400M -n my-volume my-group',
    'node1# mkfs.xfs /dev/my-group/my-volume',
    'node1# mount /dev/my-group/my-volume /mnt',
  ]) {
    world = await after(world, line);
    const view = await checked(world);
    pictures.push(JSON.stringify(piecesOf(view)));
    sentences.push(sentenceOf(view, 'en').title);
  }

  expect(new Set(pictures).size).toBe(pictures.length);
  expect(sentences.slice(2, 6)).toEqual([
    'node4 exports 1 LUN',
    'node4 has no ACL for node1',
    'node4 exports 1 LUN',
    'node1 is logged in over iSCSI',
  ]);

  const view = await viewOf(world);
  expect(stackOf(view, 'node1')).toEqual(['sdb used', 'sdb1 used', 'my-volume used', '/mnt used']);

  const widthOf = (kind: string) => piecesOf(view).parts.find((part) => part.kind === kind)?.box.width ?? 0;
  expect(widthOf('area') / (pictureOf(view)?.stores[0]?.box.width ?? 0)).toBeCloseTo(0.5, 1);

  for (const { look } of factsOf(view, factMessages.en).values())
    expect(look && (await new Sandbox(world).type(look)).status, look?.command).toBe(0);
});

test('separate disks stand side by side in a narrow panel, not on each other', SLOW, async () => {
  const view = await viewOf((await solutionOf('iscsi')).at(-1) as World);

  for (const width of [300, 360, 403]) {
    const { parts } = pictureOf(view, { width, height: 570 })?.storage ?? expect.unreachable();
    const tops = parts.flatMap((part) => (part.kind === 'layer' && part.layer.machine === 'node1' ? part.box.top : []));
    expect(tops).toEqual(Array(3).fill(tops[0]));
  }
});

test('a failover hands the stack and the tag over, and moves no machine that stands beside another', SLOW, async () => {
  const solution = await solutionOf('lvm');
  expect(stackOf(await checked(solution[7] as World), 'node1')).toEqual(['sdc present']);

  const world = await after(solution.at(-1) as World, 'node1# sleep 20');
  const before = await checked(world);
  const later = await checked(await after(world, 'node1# pcs node standby node3.example.com --wait'));
  const owners = [before, later].map((view) => piecesOf(view).parts.find((part) => part.kind === 'owner')?.name);

  expect(before.resources.ha_sdc_group?.isStorage).toBe(true);
  expect(owners).toEqual(['node3', 'node2']);
  expect(stackOf(later, 'node2')).toEqual(stackOf(before, 'node3'));
  expect(stackOf(later, 'node3')).toEqual(['sdc present', 'sdc1 present', 'ha_lvm_lv_sdc unusable']);

  // A row is as high as what runs on it.
  const boxesOf = (view: PublicView) => pictureOf(view, { width: 700, height: 570 })?.units.map(({ box }) => box);
  expect(boxesOf(later)).toEqual(boxesOf(before));
});

test('writes queue on a lost path, and go on over the other', SLOW, async () => {
  const solved = (await solutionOf('multipath')).at(-1) as World;
  const whole = await viewOf(solved);
  const layersAt = (height: number) =>
    pictureOf(whole, { width: 403, height })?.storage.parts.filter(({ kind }) => kind === 'layer' || kind === 'volume')
      .length;
  expect([570, 500, 460, 300].map(layersAt)).toEqual([14, 13, 7, 7]);

  const cut = await after(
    solved,
    `host# virsh domif-setlink node4 $(virsh domiflist node4 | awk '/internal/ {print $5}') down; sleep 2`,
  );
  expect(marksOf(await checked(cut))).toEqual(['queued']);

  const view = await checked(await after(cut, 'host# sleep 25'));
  expect(stackOf(view, 'node1').slice(0, 3)).toEqual(['sdb unusable', 'sdc used', 'mpatha used']);
  expect(marksOf(view)).toEqual(['write']);
  expect(sentenceOf(view, 'en').title).toBe('One path is down, and writes go on over another');
  expect(piecesOf(view).plugs.filter(({ nic }) => !nic.plugged)).toMatchObject([
    { machine: 'node4', nic: { name: 'eth1' } },
  ]);
});

test('with no path left, writes queue if the multipath device holds them back, and else fail', SLOW, async () => {
  const mounted = await after(
    await startWorld('after-portals', 1),
    `node1# dnf -y install iscsi-initiator-utils device-mapper-multipath; echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login
node1# mpathconf --enable --with_multipathd y; sleep 3
node1# mkfs.xfs -q /dev/mapper/mpatha; mount /dev/mapper/mpatha /mnt; sync`,
  );
  const cutOff = async (retry: string) =>
    checked(
      await after(
        mounted,
        `node1# printf 'overrides {\\nno_path_retry ${retry}\\n}\\n' >> /etc/multipath.conf; multipathd reconfigure
node4# nmcli device disconnect eth0 eth1
host# sleep 200`,
      ),
    );

  expect(marksOf(await cutOff('queue'))).toEqual(['queued']);
  expect(marksOf(await cutOff('fail'))).toEqual(['cross']);
});

test('a copy of a mirror has the files that reached it, even once its machine is off', SLOW, async () => {
  const filesAfter = async (fault: string) => {
    const world = await after(
      await startWorld('after-mirror', 1),
      `${fault}
node1# mount /dev/drbd0 /mnt; echo paid > /mnt/order; sync
host# virsh destroy node1`,
    );
    return piecesOf(await viewOf(world)).parts.flatMap(({ kind, id }) => (kind === 'file' ? id : []));
  };

  expect(await filesAfter('')).toEqual(['copy node1 order', 'copy node2 order']);
  expect(await filesAfter('node1# drbdadm disconnect r0')).toEqual(['copy node1 order']);
});

test('a failed node keeps its locks, which a challenge and a drill do not tell', SLOW, async () => {
  const world = await after(
    await startWorld('after-locking', 1),
    `node1# mkfs.gfs2 -O -j3 -p lock_dlm -t trio:data /dev/sdb; pcs stonith update kvm pcmk_delay_base=50s
node1-3# mount /dev/sdb /mnt
node3# echo one > /mnt/log; mkdir /mnt/old; echo two > /mnt/old/log; sync
host# virsh destroy node1; sleep 12`,
  );
  const view = await checked(world);

  expect(view.storage.locks.map(({ holder, file }) => [holder, file])).toEqual([
    ['node1', undefined],
    ['node3', 'log'],
    ['node3', 'old/log'],
  ]);
  expect(marksOf(view)).toEqual(['bar', 'queued']);
  expect(sentenceOf(view, 'en').title).toBe('node2 and node3 wait for locks until node1 is fenced');

  const progress = (await courseLab('lvm')).start.lab ?? expect.unreachable();
  const challenge = concealed(world, view, attemptPolicy({ progress, mode: 'challenge' }));
  const drill = concealed(world, view, attemptPolicy({ progress: { ...progress, locked: ['causes'] } }));
  expect(challenge.storage.locks).toEqual([]);
  expect(drill.storage).toEqual(NO_STORAGE);
  expect([view, challenge, drill].map((each) => isAboutStorage(each, {}))).toEqual([true, true, false]);
});

test('a disk refuses the writes of a node without a key', SLOW, async () => {
  const view = await checked(
    await after(
      await startWorld('after-shared', 1),
      `node1-3# dnf -y install sg3_utils
node1# mkfs.xfs /dev/sdb; mount /dev/sdb /mnt; sync
node2# sg_persist -noI -S b /dev/sdb; sg_persist -noR -T 5 -K b /dev/sdb`,
    ),
  );

  expect(piecesOf(view).parts.flatMap((part) => (part.kind === 'key' ? part.isRegistered : []))).toEqual([
    false,
    true,
    false,
  ]);
  expect(marksOf(view)).toEqual(['cross', 'refused']);
  expect(sentenceOf(view, 'en').title).toBe('node1 still runs, but the disk refuses its writes');
});

test('up to ten nodes and twelve disks are all drawn or counted', SLOW, async () => {
  const view = await viewOf(await startWorld('after-practice-san', 1));
  const { storage } = view;

  for (let count = 4; count <= 10; count++) {
    const names = Array.from({ length: count - 3 }, (_, at) => `a-node-with-a-long-name-${at}`);
    const copied = <T>(items: readonly T[]) =>
      names.flatMap((name) =>
        items.flatMap((item): T[] =>
          /"node2/.test(JSON.stringify(item))
            ? [JSON.parse(JSON.stringify(item).replaceAll('"node2', `"${name}`))]
            : [],
        ),
      );
    const machines = names.map((name) => [name, { ...(view.machines.node2 as MachineView), name }]);
    const blanks = Array.from({ length: count - 1 }, (_, at) => ({ id: `blank ${at}`, lun: at + 3, areas: [] }));

    const crowded: PublicView = {
      ...view,
      machines: { ...view.machines, ...Object.fromEntries(machines) },
      disks: [
        ...view.disks,
        ...blanks.flatMap(({ id }) => view.disks.slice(0, 1).map((disk) => ({ ...disk, id, users: [] }))),
      ],
      storage: {
        ...storage,
        disks: [...storage.disks, ...blanks],
        sessions: [...storage.sessions, ...copied(storage.sessions)],
        layers: [...storage.layers, ...copied(storage.layers)],
      },
    };
    if (count <= 8) expectWellPlaced(crowded);

    const { units, stores, storage: pieces } = pictureOf(crowded) ?? expect.unreachable();
    const counted = Number(pieces.frames.find(({ kind }) => kind === 'more')?.name ?? 0);
    expect(units).toHaveLength(count + 1);
    expect(units.filter(({ isFolded }) => isFolded)).toEqual([]);
    expect(stores.length + counted).toBe(crowded.disks.length);
  }
});
