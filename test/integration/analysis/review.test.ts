import { describe, expect, test } from 'vitest';
import { reviewCluster } from '../../../src/analysis/review';
import type { NodeRuleId, SanRuleId } from '../../../src/analysis/review/rule-ids';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';

/** Lines have the form `node1,node2# COMMAND`. */
async function changed(world: World, ...lines: string[]): Promise<World> {
  const sandbox = new Sandbox(world);
  await sandbox.wait(1);
  for (const line of lines) {
    const [machines = '', command = ''] = line.split(/# (.*)/s);
    for (const machine of machines.split(',')) {
      const { status, stderr } = await sandbox.type({ machine, command });
      expect(status, `${line}\n${stderr}`).toBe(0);
    }
  }
  return sandbox.world;
}

const ALL = 'node1,node2,node3';
const CONF = '/etc/corosync/corosync.conf';
const TPG = 'targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1';
const WATCHDOG = `echo "<watchdog model='i6300esb' action='reset'/>" > wd.xml; virsh attach-device $n wd.xml --config`;

/** Sound clusters: a start world, and the commands that complete it. */
const CLUSTERS = {
  pair: ['after-practice-pair'],
  trio: ['after-practice-trio'],
  san: ['after-practice-san'],
  drbd: ['after-practice-drbd'],
  qdevice: ['after-practice-qdevice'],
  sites: ['after-practice-sites'],
  guest: ['after-guest'],
  nfs: ['after-exports'],
  gfs2: [
    'after-locking',
    'node1# mkfs.gfs2 -O -j3 -p lock_dlm -t trio:data /dev/sdb',
    'node1# pcs resource create fs Filesystem device=/dev/sdb directory=/data fstype=gfs2 clone interleave=true',
    'node1# pcs constraint order dlm-clone then fs-clone; crm_resource --wait',
  ],
  sbd: [
    'ready',
    `host# for n in node1 node2 node3; do ${WATCHDOG}; virsh destroy $n; virsh start $n; done; sleep 60`,
    `${ALL}# dnf -y --enablerepo=highavailability install sbd`,
    'node1# pcs host auth -u hacluster -p centos node1 node2 node3; pcs cluster setup trio node1 node2 node3 --enable',
    'node1# pcs stonith sbd enable; pcs cluster start --all --wait=120; pcs property set stonith-watchdog-timeout=10',
  ],
} as const;
type ClusterId = keyof typeof CLUSTERS;

const built = new Map<ClusterId, Promise<World>>();
function cluster(id: ClusterId): Promise<World> {
  const [name, ...lines] = CLUSTERS[id];
  const world = built.get(id) ?? startWorld(name, 1).then((start) => changed(start, ...lines));
  built.set(id, world);
  return world;
}

type Change = [cluster: ClusterId, ...lines: string[]];

/** For each rule: the machines that it must name, and a change after which it is the only finding. */
const WEAK: Record<NodeRuleId | SanRuleId | 'dlm-fencing-off', [machines: string, ...Change]> = {
  'dlm-fencing-off': [ALL, 'gfs2', `${ALL}# mkdir -p /etc/dlm; echo enable_fencing=0 > /etc/dlm/dlm.conf`],
  'corosync-cannot-start': ['node3', 'trio', 'node3# rm /etc/corosync/authkey'],
  'corosync-differs': ['node2', 'trio', `node2# sed -i 's/^totem {/totem {\\n token: 9000/' ${CONF}`],
  'authkey-differs': ['node1', 'trio', 'node1# corosync-keygen'],
  'corosync-unauthenticated': ['', 'trio', `${ALL}# sed -i /crypto_/d ${CONF}`],
  'node-holds-quorum': ['node1,node2', 'pair', `node1,node2# sed -i /two_node/d ${CONF}`],
  'quorum-too-low': ['', 'trio', `${ALL}# sed -i 's/^quorum {/quorum {\\n expected_votes: 1/' ${CONF}`],
  'no-wait-for-all': [
    '',
    'pair',
    `node1,node2# pcs cluster enable; sed -i 's/^quorum {/quorum {\\n wait_for_all: 0/' ${CONF}`,
  ],
  'quorum-device-down': ['node1,node2', 'qdevice', 'qdevice# systemctl stop corosync-qnetd; sleep 60'],
  'sbd-without-watchdog': [
    ALL,
    'san',
    `${ALL}# dnf -y --enablerepo=highavailability install fence-agents-sbd`,
    'node1# pcs stonith create poison fence_sbd devices=/dev/sdc --disabled',
  ],
  'watchdog-timeout': [ALL, 'sbd', 'node1# crm_attribute -n stonith-watchdog-timeout -v 5'],
  'unit-enabled': ['node1,node3', 'trio', 'node1,node3# systemctl enable httpd'],
  'unit-masked': [
    'node2',
    'trio',
    'node1# pcs resource delete website; pcs resource create httpd systemd:httpd --group web',
    'node2# systemctl mask httpd',
  ],
  'guest-autostart': ['node2', 'guest', 'node2# virsh define /etc/pacemaker/shop.xml; virsh autostart shop'],
  'software-missing': ['node2', 'pair', 'node2# dnf -y remove fence-agents-virsh'],
  'cluster-partly-enabled': ['node3', 'trio', 'node3# pcs cluster disable'],
  'daemon-not-enabled': ['qdevice', 'qdevice', 'qdevice# systemctl disable corosync-qnetd'],
  'firewall-not-permanent': ['node4', 'san', 'node4# firewall-cmd --permanent --remove-service=iscsi-target'],
  'port-closed': ['node2,node3', 'trio', 'node2,node3# firewall-cmd --remove-service=http'],
  'address-not-permanent': ['node2', 'trio', 'node2# nmcli connection modify eth1 connection.autoconnect no'],
  'address-conflict': ['', 'san', 'node1# pcs resource create second IPaddr2 ip=192.168.90.140 --wait'],
  'export-admits-no-client': [
    '',
    'nfs',
    `${ALL}# ip address add 10.9.9.$(hostname | tr -dc 0-9)/24 dev eth1`,
    'node1# pcs resource update srv clientspec=10.9.9.0/24',
  ],
  'mount-at-boot': ['node1', 'san', 'node1# echo /dev/mapper/data-www /mnt xfs defaults 0 0 >> /etc/fstab'],
  'volume-autoactivation': ['node1', 'san', 'node1# vgchange --setautoactivation y data'],
  'no-system-id': ['node2', 'san', `node2# sed -i '/system_id_source/s/uname/none/' /etc/lvm/lvm.conf`],
  'disk-not-in-devices-file': ['node3', 'san', 'node3# lvmdevices --deldev /dev/sdb'],
  'no-cluster-locking': ['', 'gfs2', 'node1# pcs resource update fs options=lockproto=lock_nolock'],
  'gfs2-journals': [
    '',
    'gfs2',
    'node1# mkfs.gfs2 -O -j2 -p lock_dlm -t trio:small /dev/sdc; pcs resource update fs device=/dev/sdc',
  ],
  'drbd-unprotected': ['node1,node2', 'drbd', 'node1# pcs resource meta data-clone promoted-max=2'],
  'drbd-disconnected': ['node1,node2', 'drbd', 'node2# drbdadm disconnect r0; sleep 2'],
  'selinux-not-enforcing': ['node2', 'trio', 'node2# setenforce 0'],
  'target-not-saved': [
    'node4',
    'san',
    `node4# targetcli set global auto_save_on_exit=false; ${TPG}/acls create iqn.2023-02.com.example:new`,
  ],
  'target-not-restored': ['node4', 'san', 'node4# systemctl disable target'],
  'target-disabled': ['node4', 'san', `node4# ${TPG} disable; targetcli saveconfig`],
  'open-target': [
    'node4',
    'san',
    `node4# ${TPG} set attribute generate_node_acls=1 demo_mode_write_protect=0; targetcli saveconfig`,
  ],
  'volatile-storage': [
    'node4',
    'san',
    `node4# targetcli backstores/ramdisk create fast 10M; ${TPG}/luns create /backstores/ramdisk/fast; targetcli saveconfig`,
  ],
  'manual-login': ['node2', 'san', 'node2# iscsiadm -m node -o update -n node.startup -v manual'],
  'initiator-without-acl': [
    'node2',
    'san',
    'node2# echo InitiatorName=iqn.2023-02.com.example:x > /etc/iscsi/initiatorname.iscsi',
  ],
  'initiator-name-shared': ['node1,node2', 'san', 'node2# sed -i s/node2/node1/ /etc/iscsi/initiatorname.iscsi'],
  'single-path': [
    'node2',
    'san',
    'node4# ip -4 -br address show eth0 | grep -o "192[0-9.]*" > /tmp/a; sshpass -p centos ssh -o StrictHostKeyChecking=no node2 iscsiadm -m discovery -t st -p $(cat /tmp/a) --login',
  ],
};

/** Changes that look like those above, and do no harm. */
const HARMLESS: Change[] = [
  ['gfs2', 'node1# mkdir -p /etc/dlm; echo "#enable_fencing=0" > /etc/dlm/dlm.conf'],
  ['trio', `node2# sed -i 's/^logging {/logging {\\n debug: on/' ${CONF}`],
  ['trio', 'node1# pcs cluster disable --all'],
  ['trio', 'node1# pcs resource create second IPaddr2 ip=192.168.90.120 --disabled'],
  ['trio', 'node1# firewall-cmd --add-port=8080/tcp'],
  ['trio', 'node2# systemctl disable --now firewalld'],
  ['trio', 'node2# firewall-cmd --permanent --remove-service=http; firewall-cmd --permanent --add-port=80/tcp'],
  [
    'trio',
    'node2# firewall-cmd --permanent --remove-service=http; nmcli connection modify eth1 connection.zone trusted',
  ],
  ['trio', 'node1# pcs constraint location web avoids node3', 'node3# firewall-cmd --remove-service=http'],
  ['trio', 'node2# ip address add 10.9.9.9/24 dev eth1'],
  ['pair', `node1,node2# sed -i 's/^quorum {/quorum {\\n wait_for_all: 0/' ${CONF}`],
  ['san', 'node1# echo /dev/data/www /var/www/html xfs noauto 0 0 >> /etc/fstab'],
  ['san', `node4# ${TPG} set attribute generate_node_acls=1; targetcli saveconfig`],
  ['san', 'node4# targetcli backstores/ramdisk create unused 10M; targetcli saveconfig'],
];

const textsOf = (world: World) => reviewCluster(world).findings.map(({ text }) => text.en);

describe('the rules that read the machines', () => {
  test.each(Object.keys(CLUSTERS) as ClusterId[])('find nothing in %s', async (id) => {
    expect(textsOf(await cluster(id))).toEqual([]);
  });

  test.each(Object.entries(WEAK))('%s', async (rule, [machines, id, ...lines]) => {
    const { findings } = reviewCluster(await changed(await cluster(id), ...lines));
    expect(findings.map((finding) => [finding.rule, finding.machines?.join() ?? ''])).toEqual([[rule, machines]]);
  });

  test.each(HARMLESS)('accept in %s: %s', async (id, ...lines) => {
    expect(textsOf(await changed(await cluster(id), ...lines))).toEqual([]);
  });
});

test('two clusters are told apart', async () => {
  const { findings } = reviewCluster(
    await changed(await cluster('sites'), 'node1,node3# pcs resource op remove vip monitor'),
  );
  expect(findings.map(({ rule }) => rule)).toEqual(['no-monitor', 'no-monitor']);
  expect(findings[0]?.key).not.toBe(findings[1]?.key);
});

test('without a cluster, only the rules about iSCSI apply', async () => {
  const { rules, findings } = reviewCluster(
    await changed(await startWorld('san', 1), 'node4# systemctl disable target'),
  );
  expect(findings.map(({ rule }) => rule)).toEqual(['target-not-restored']);
  expect(rules).not.toContain('fencing-disabled');
});
