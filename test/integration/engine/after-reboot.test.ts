import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { RELEASE_ONLY, sampleSizes } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { marksAt } from '../../../src/views/stage/diagram';
import { hypervisorDiagram } from '../../../src/views/stage/hypervisor';
import { lossesOf } from '../../../src/views/stage/losses';
import { diagramMessages } from '../../../src/views/stage/messages';
import { rebootedCopy } from '../../../src/views/stage/reboot';
import type { LossKind } from '../../../src/views/stage/stage-view';
import { storageDiagram } from '../../../src/views/stage/storage';
import { withVanished } from '../../../src/views/stage/vanished';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';

interface Change {
  readonly machine: string;
  readonly make: string;
  /** Makes it outlast a reboot. */
  readonly keep: string;
  /** Succeeds while it is there. */
  readonly probe: string;
  readonly loss: readonly [LossKind, string];
}

const GUESTS = ['node1', 'node2', 'node3', 'node4'];
const CHANGES: readonly Change[] = [
  {
    machine: 'node4',
    make: 'targetcli backstores/fileio create extra /root/extra.img 64M',
    keep: 'targetcli saveconfig',
    probe: 'targetcli ls backstores/fileio | grep extra',
    loss: ['backstore', 'extra'],
  },
  {
    machine: 'node4',
    make: 'firewall-cmd --add-port=8080/tcp',
    keep: 'firewall-cmd --runtime-to-permanent',
    probe: 'firewall-cmd --query-port=8080/tcp',
    loss: ['firewall', '8080/tcp'],
  },
  {
    machine: 'node1',
    make: 'dnf -qy install httpd && systemctl start httpd',
    keep: 'systemctl enable httpd',
    probe: 'systemctl is-active httpd',
    loss: ['service', 'httpd'],
  },
  {
    machine: 'node1',
    make: 'mkfs.xfs -q -L data /dev/sdb && mount /dev/sdb /mnt',
    keep: 'echo LABEL=data /mnt xfs _netdev 0 0 >> /etc/fstab',
    probe: 'findmnt /mnt',
    loss: ['mount', '/mnt'],
  },
  {
    machine: 'node2',
    make: 'ip addr add 192.168.90.77/24 dev eth1',
    keep: 'nmcli con mod eth1 +ipv4.addresses 192.168.90.77/24',
    probe: 'ip addr | grep 192.168.90.77',
    loss: ['address', '192.168.90.77'],
  },
  {
    machine: 'node3',
    make: 'iscsiadm -m node -o update -n node.startup -v manual',
    keep: 'iscsiadm -m node -o update -n node.startup -v automatic',
    probe: 'iscsiadm -m session',
    loss: ['session', '192.168.90.140'],
  },
];

const VIRTUAL_IP = '192.168.90.200';
const CLUSTER_SLIPS: [machine: string, command: string][] = [
  ['node1', 'pcs cluster disable'],
  ['node2', 'firewall-cmd --permanent --remove-service=high-availability'],
  ['node4', 'systemctl disable target'],
  ['host', 'virsh autostart --disable node3'],
];

function clusterState(world: World) {
  const { machines, resources } = sceneViewOf(world);
  return {
    machines: Object.values(machines).map(({ name, state }) => `${name} ${state}`),
    resources: Object.values(resources).map(({ id, places, idle }) => ({ id, places, idle })),
  };
}

const t = diagramMessages.en;
const pictures = (world: World) => [storageDiagram(world, t), hypervisorDiagram(world, t)];

describe('after a reboot', { timeout: 240_000 }, () => {
  for (const { size, options } of sampleSizes(3, 13))
    it(`equals a reboot that is typed, and lists what the tools then miss (${size} cases)`, options, async () => {
      const start = await startWorld('san', 1);
      const scopes = fc.constantFrom(null, 'host', ...GUESTS);
      const property = fc.property(fc.subarray([...CHANGES]), scopes, async (kept, scope) => {
        const { simulation, run, attempt } = machinesOf(start);
        for (const { machine, make } of CHANGES) await run(machine, make);
        for (const { machine, keep } of kept) await run(machine, keep);
        await run('host', 'sleep 40');
        const before = simulation.world;
        const copy = await rebootedCopy(before, scope);

        for (const machine of scope ? [scope] : GUESTS) await attempt(machine, 'reboot');
        await simulation.runtime.run(simulation.world.now + 900_000);
        expect(pictures(copy)).toEqual(pictures(simulation.world));

        const missed: string[] = [];
        for (const { machine, probe, loss } of CHANGES)
          if ((await attempt(machine, probe)).status !== 0) missed.push(`${machine} ${loss.join(' ')}`);
        const listed = lossesOf(before, copy).flatMap(({ kind, names, machines }) =>
          machines.flatMap((machine) => names.map((name) => `${machine} ${kind} ${name}`)),
        );
        expect(listed.sort()).toEqual(missed.sort());
      });
      await fc.assert(property, {
        seed: 7,
        numRuns: size,
        examples: [
          [[], null],
          [[], 'host'],
        ],
        endOnFailure: true,
      });
    });

  it(
    'equals a reboot that is typed in a cluster, and lists its service only if that stays down',
    RELEASE_ONLY,
    async () => {
      const start = await startWorld('after-practice-san', 1);
      const outcomes = new Set<boolean>();
      const scopes = fc.constantFrom(null, 'host', ...GUESTS);
      const property = fc.property(fc.subarray(CLUSTER_SLIPS), scopes, async (slips, scope) => {
        const { simulation, run, attempt } = machinesOf(start);
        for (const [machine, command] of slips) await run(machine, command);
        await run('host', 'sleep 40');
        const before = simulation.world;
        const copy = await rebootedCopy(before, scope);

        for (const machine of scope ? [scope] : GUESTS) await attempt(machine, 'reboot');
        await simulation.runtime.run(simulation.world.now + 900_000);
        expect(clusterState(copy)).toEqual(clusterState(simulation.world));
        expect(pictures(copy)).toEqual(pictures(simulation.world));

        const isDown = (await attempt('host', `ping -c 1 ${VIRTUAL_IP}`)).status !== 0;
        expect(lossesOf(before, copy).some(({ names }) => names.includes(VIRTUAL_IP))).toBe(isDown);
        outcomes.add(isDown);
      });
      await fc.assert(property, {
        seed: 7,
        numRuns: 10,
        examples: [
          [[], 'node1'],
          [[], 'host'],
          [[], null],
          [CLUSTER_SLIPS, 'host'],
        ],
        endOnFailure: true,
      });
      expect(outcomes).toEqual(new Set([true, false]));
    },
  );

  it('names the fstab entry that stops a boot, instead of everything that never started', async () => {
    const { simulation, run } = machinesOf(await startWorld('san', 1));
    await run('node1', 'mkfs.xfs -q /dev/sdb; echo /dev/sdb /mnt xfs defaults 0 0 >> /etc/fstab; mount -a');
    expect(lossesOf(simulation.world, await rebootedCopy(simulation.world, 'node1'))).toEqual([
      { kind: 'machine', names: ['node1'], machines: [] },
      { kind: 'emergency', names: ['/mnt'], machines: ['node1'] },
    ]);
  });

  it('loses the file system of a disk that comes back blank', async () => {
    const { simulation, run } = machinesOf(await startWorld('san', 1));
    await run('node4', 'targetcli backstores/ramdisk create ram 1G');
    await run(
      'node4',
      'targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/ramdisk/ram; targetcli saveconfig',
    );
    await run('node1', 'iscsiadm -m session --rescan; sleep 2; mkfs.xfs -q /dev/sdb; mkfs.ext4 -q /dev/sde');
    const copy = await rebootedCopy(simulation.world, 'node4');
    const { rows } = withVanished(storageDiagram(simulation.world, t), storageDiagram(copy, t));
    expect(rows.filter(({ isLost }) => isLost).map(({ name }) => name)).toEqual(['ext4']);
    expect(lossesOf(simulation.world, copy)).toEqual([{ kind: 'data', names: ['ram'], machines: ['node4'] }]);
  });

  it('marks an unsaved backstore in its place, and leaves the saved ones alone', async () => {
    const { simulation, run } = machinesOf(await startWorld('san', 1));
    await run('node4', 'targetcli backstores/fileio create extra /root/extra.img 64M');
    const copy = await rebootedCopy(simulation.world, 'node4');
    const { rows } = withVanished(storageDiagram(simulation.world, t), storageDiagram(copy, t));
    expect(rows.filter(({ isLost }) => isLost).map(({ name }) => name)).toEqual(['extra']);
  });

  it('of a target that stays down leaves an initiator its partition, volume and mount', async () => {
    const { simulation, run } = machinesOf(await startWorld('san', 1));
    await run('node1', 'parted -s /dev/sdb mklabel gpt mkpart a 0% 100%; vgcreate vg /dev/sdb1');
    await run('node1', 'lvcreate -L 400M -n lv vg; mkfs.xfs -q /dev/vg/lv; mount /dev/vg/lv /mnt');
    await run('node4', 'systemctl disable target');
    const copy = await rebootedCopy(simulation.world, 'node4');
    const { rows } = withVanished(storageDiagram(simulation.world, t), storageDiagram(copy, t));
    const shown = rows
      .filter(({ kind }) => ['partition', 'lv', 'filesystem'].includes(kind))
      .flatMap(({ cells }) => marksAt(cells, 'node1'));
    expect(shown).toMatchObject([{ code: '/dev/sdb1' }, { text: 'active' }, { code: '/mnt', text: 'I/O errors' }]);
    expect(shown.filter(({ isLost }) => isLost)).toEqual([]);
  });

  it('of the host loses the hardware that was attached without --config', async () => {
    const { simulation, run } = machinesOf(await startWorld('ready', 1));
    await run('host', 'qemu-img create -f raw /srv/extra.img 1G; virsh attach-disk node2 /srv/extra.img vdb');
    await run('host', 'virsh attach-interface node2 network storage');
    await run('host', 'virsh attach-interface node3 network storage --live --config');
    expect(lossesOf(simulation.world, await rebootedCopy(simulation.world, 'host'))).toEqual([
      { kind: 'interface', names: ['storage'], machines: ['node2'] },
      { kind: 'disk', names: ['extra.img'], machines: ['node2'] },
    ]);
  });

  it('of the host loses a network without autostart, and the guests that need it', async () => {
    const { simulation, run } = machinesOf(await startWorld('ready', 1));
    await run('host', 'virsh net-autostart --disable internal');
    expect(lossesOf(simulation.world, await rebootedCopy(simulation.world, 'host'))).toEqual([
      { kind: 'machine', names: GUESTS, machines: [] },
      { kind: 'network', names: ['internal'], machines: ['host'] },
    ]);
  });
});
