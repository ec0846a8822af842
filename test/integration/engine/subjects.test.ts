import { describe, expect, it } from 'vitest';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { parseScript } from '../../../src/simulation/scripts/script';
import { type Diagram, withoutDiagnosis } from '../../../src/views/stage/diagram';
import { hypervisorDiagram } from '../../../src/views/stage/hypervisor';
import { diagramMessages } from '../../../src/views/stage/messages';
import { storageDiagram } from '../../../src/views/stage/storage';
import { machinesOf } from '../machines';

const t = diagramMessages.en;
const TPG = 'targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1';
const RENAME = 'node2# iscsiadm -m node -u; sed -i s/example/exmaple/ /etc/iscsi/initiatorname.iscsi';
const CLOSE = 'node4# firewall-cmd --remove-service=iscsi-target';
const MOUNT = 'node1# mkfs.xfs -q /dev/sdb && mount /dev/sdb /mnt';
const VOLUME = 'node1# vgcreate vg /dev/sdb; lvcreate -L 400M -n lv vg; mkfs.xfs -q /dev/vg/lv; mount /dev/vg/lv /mnt';
const ATTACH = 'host# qemu-img create -f qcow2 /tmp/d.qcow2 5G; virsh attach-disk node3 /tmp/d.qcow2 vdb --persistent';

async function worldAfter(script: string, start = 'san') {
  const { simulation, run } = machinesOf(await startWorld(start, 1));
  for (const { machine, command } of parseScript(script)) await run(machine, command);
  return simulation.world;
}

/** Every warning and error of the rows, as `kind machine: text`. */
const troubles = ({ rows }: Diagram) =>
  rows.flatMap(({ kind, notes, cells }) =>
    [{ machine: 'itself', marks: notes }, ...cells].flatMap(({ machine, marks }) =>
      marks.filter(({ tone }) => tone === 'warn' || tone === 'bad').map(({ text }) => `${kind} ${machine}: ${text}`),
    ),
  );

const on = (nodes: number[], kind: string, text: string) => nodes.map((node) => `${kind} node${node}: ${text}`);

describe('the storage', { timeout: 120_000 }, () => {
  it.each([
    ['node2# iscsiadm -m node -u', []],
    [CLOSE, on([1, 2, 3], 'portal', 'blocked by a firewall')],
    [RENAME, on([2], 'acl', 'iscsid still uses the old name')],
    [`${RENAME}; systemctl restart iscsid`, on([2], 'acl', 'not in the ACL')],
    ['node4# targetcli backstores/fileio create new /root/new 64M', ['disk itself: no LUN']],
    [
      `node4# targetcli backstores/fileio create new /root/new 64M; ${TPG}/luns create /backstores/fileio/new`,
      on([1, 2, 3, 4], 'disk', 'not scanned yet'),
    ],
    [
      'node1# parted -s /dev/sdb mklabel gpt mkpart a 0% 100%\nnode2# partprobe',
      on([3, 4], 'partition', 'stale partition table'),
    ],
    [`${MOUNT}\nnode2# mount /dev/sdb /mnt`, on([1, 2], 'filesystem', 'also mounted elsewhere')],
    [`${VOLUME}; lvextend -L 800M vg/lv`, ['filesystem itself: spans only 400M']],
    [`${VOLUME}; lvextend -r -L 800M vg/lv`, []],
    [`${MOUNT}\nnode2# wipefs -af /dev/sdb`, ['filesystem itself: no longer on the disk']],
    [
      'node4# targetcli backstores/fileio create new /root/new 64M; mv /root/new /srv',
      ['disk itself: no LUN', 'disk itself: file is missing'],
    ],
    [
      'node1# dnf -y install sg3_utils; sg_persist -o -G -S 1 /dev/sdb; sg_persist -o -R -K 1 -T 5 /dev/sdb',
      on([2, 3, 4], 'disk', 'writes refused'),
    ],
  ])('marks only what is wrong after %j', async (script, expected) => {
    expect(troubles(storageDiagram(await worldAfter(script), t))).toEqual(expected);
  });

  it('follows a volume to its owner and its mount', async () => {
    const { rows } = storageDiagram(await startWorld('after-practice-san', 1), t);
    const inUse = rows.flatMap(({ kind, cells }) =>
      cells.flatMap(({ machine, marks: [mark] }) =>
        kind !== 'session' && mark?.tone === 'good' ? `${machine} ${mark.code ?? mark.text}` : [],
      ),
    );
    expect(inUse).toEqual(['node1 owner', 'node1 active', 'node1 /var/www/html']);
  });

  it('has the reason why a file system resource failed', async () => {
    const create = 'node1# pcs resource create typo Filesystem device=/dev/sdz directory=/mnt fstype=xfs; sleep 30';
    const { resources } = sceneViewOf(await worldAfter(create, 'after-practice-san'));
    expect(resources.typo?.exitReason).toContain("Couldn't find device [/dev/sdz]");
  });

  it('finds a mount above DRBD', async () => {
    const diagram = storageDiagram(await startWorld('after-practice-drbd', 1), t);
    expect(troubles(diagram)).toEqual([]);
    expect(diagram.rows.flatMap(({ kind, cells }) => (kind === 'filesystem' ? cells : []))).toHaveLength(1);
  });

  it('looks the same in a challenge, whatever keeps a node from logging in', async () => {
    const shown = async (script: string) => withoutDiagnosis(storageDiagram(await worldAfter(script), t));
    expect(await shown(`${RENAME}; systemctl restart iscsid\n${CLOSE}`)).toEqual(
      await shown('node2# iscsiadm -m node -u'),
    );
  });
});

describe('the hypervisor', { timeout: 120_000 }, () => {
  it.each([
    ['host# virsh destroy node2; virsh start node2; virsh snapshot-create-as node1 clean; sleep 60', []],
    ['host# virsh net-destroy internal', ['network itself: inactive', ...on([1, 2, 3, 4], 'network', 'no carrier')]],
    ['node2# ip addr add 192.168.90.110/24 dev eth1', ['network node1: also on node2', 'network node2: also on node1']],
    ['node2# ip addr add 192.168.9.120/24 dev eth1', on([2], 'network', 'outside the subnet')],
    [
      'node2# nmcli con mod eth1 ipv4.addresses 192.168.90.120/32; nmcli con up eth1',
      on([2], 'network', 'the network is /24'),
    ],
    ['node2# ip addr add 192.168.90.200/32 dev eth1', []],
    [
      `host# echo "<network><name>n</name><ip address='192.168.122.2' prefix='24'/></network>" > n; virsh net-define n; virsh net-autostart n`,
      ['network itself: inactive', 'network itself: virbr0 has this subnet'],
    ],
    [
      'node2# echo /dev/sdz /mnt xfs defaults 0 0 >> /etc/fstab\nhost# virsh reboot node2; sleep 180',
      ['domain node2: emergency mode', 'domain node2: fstab entry failed', ...on([2, 2], 'network', 'link down')],
    ],
    ['host# virsh attach-interface node1 network storage --config', on([1], 'network', 'attached at the next start')],
    ['host# virsh attach-interface node1 network storage', on([1], 'network', 'attached until shutdown')],
    [ATTACH, on([3], 'image', 'qcow2 attached as raw')],
    [`${ATTACH} --subdriver qcow2`, []],
    ['host# virsh destroy node3; rm -f /var/lib/libvirt/images/node3.qcow2', on([3], 'image', 'file is missing')],
  ])('marks only what is wrong after %j', async (script, expected) => {
    expect(troubles(hypervisorDiagram(await worldAfter(script, 'ready'), t))).toEqual(expected);
  });
});
