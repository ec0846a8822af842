/** Scenarios as instructors might record them, each with other right repairs and plausible wrong ones. Model-labelled. */
import type { practiceCluster } from '../../../src/authoring/scenario/edit';

interface ScenarioCase {
  readonly name: string;
  readonly cluster: Parameters<typeof practiceCluster>[0];
  readonly damage: string;
  readonly repair: string;
  /** The id of an open demand that the author ticks, because the ticket asks for it. */
  readonly ticked?: RegExp;
  readonly right: readonly string[];
  readonly wrong: readonly string[];
}

const FENCE = 'fence_virsh ip=192.168.122.1 username=root password=centos';
const HOST_MAP = 'pcmk_host_map="node1:node1;node2:node2"';
const FENCING_ON = 'node1# pcs property set stonith-enabled=true';
const FENCING_OFF = 'node1# pcs property set stonith-enabled=false';
const SECOND_ADDRESS = `node1# pcs resource create kiosk IPaddr2 ip=192.168.90.215 cidr_netmask=24 --disabled
node1# pcs constraint location kiosk prefers node3=50; pcs resource enable kiosk --wait`;
const CLEANUP = 'node1# pcs resource cleanup';

export const CROSSED_FENCE: ScenarioCase = {
  name: 'a crossed fence device',
  cluster: 'pair',
  damage: `node1# pcs stonith update fence pcmk_host_list= pcmk_host_map="node1:node2;node2:node1" pcmk_delay_base=
${FENCING_OFF}`,
  repair: `node1# pcs stonith update fence ${HOST_MAP} pcmk_delay_base="node1:5s;node2:0s"
${FENCING_ON}`,
  right: [
    `node2# pcs stonith update fence pcmk_host_map= pcmk_host_list=node1,node2 pcmk_delay_base="node1:10s"
${FENCING_ON}`,
    `node1# pcs stonith delete fence
node1# pcs stonith create one ${FENCE} pcmk_host_list=node1 pcmk_delay_base=30
node1# pcs stonith create two ${FENCE} pcmk_host_list=node2
${FENCING_ON}`,
  ],
  wrong: [
    `node1# pcs stonith update fence ${HOST_MAP} pcmk_delay_base="node1:0s;node2:10s"
${FENCING_ON}`,
    `node1# pcs stonith update fence ${HOST_MAP} pcmk_delay_max=15
${FENCING_ON}`,
    `node1# pcs stonith update fence ${HOST_MAP}
${FENCING_ON}`,
  ],
};

const FENCING: readonly ScenarioCase[] = [
  CROSSED_FENCE,
  {
    name: 'a race that either node may win',
    cluster: 'pair',
    damage: 'node1# pcs stonith update fence pcmk_delay_base=',
    repair: `node1# pcs resource meta web priority=10
node1# pcs property set priority-fencing-delay=15`,
    right: [
      `node1# pcs resource defaults update priority=1
node1# pcs property set priority-fencing-delay=20s`,
      `node1# pcs resource meta web priority=5; pcs property set priority-fencing-delay=15
node1# pcs node standby node1 --wait; pcs node unstandby node1 --wait`,
    ],
    wrong: [
      'node1# pcs property set priority-fencing-delay=15',
      'node1# pcs stonith update fence pcmk_delay_base="node1:5s;node2:0s"',
    ],
  },
  {
    name: 'a race that a random delay decides',
    cluster: 'pair',
    damage: 'node1# pcs stonith update fence pcmk_delay_base=',
    repair: 'node1# pcs stonith update fence pcmk_delay_max=30',
    right: ['node1# pcs stonith update fence pcmk_delay_base=node2:10s'],
    wrong: ['node1# pcs stonith update fence pcmk_delay_base=10s'],
  },
  {
    name: 'a deleted fence device',
    cluster: 'pair',
    damage: 'node1# pcs stonith delete fence',
    repair: `node1# pcs stonith create fence ${FENCE} ${HOST_MAP} pcmk_delay_base=node1:5s`,
    right: [`node1# pcs stonith create virsh ${FENCE} pcmk_host_list=node1,node2 pcmk_delay_base=node2:10s`],
    wrong: [`node1# pcs stonith create virsh ${FENCE} pcmk_host_list=node1`],
  },
  {
    name: 'a wrong password of the fence device',
    cluster: 'qdevice',
    damage: 'node1# pcs stonith update fence password=secret',
    repair: `node1# pcs stonith update fence password=centos
node1# pcs stonith cleanup`,
    right: [
      `node1# pcs stonith create virsh ${FENCE} pcmk_host_list=node1,node2
node1# pcs stonith delete fence`,
    ],
    wrong: [FENCING_OFF, 'node1# pcs stonith cleanup'],
  },
  {
    name: 'a node that no device covers',
    cluster: 'pair',
    damage: 'node1# pcs stonith update fence pcmk_host_list=node1',
    repair: 'node1# pcs stonith update fence pcmk_host_list=node1,node2',
    right: [`node1# pcs stonith create second ${FENCE} pcmk_host_list=node2`],
    wrong: [`node1# pcs stonith update fence pcmk_host_list= pcmk_host_map="node1:node1;node2:node1"`],
  },
  {
    name: 'fencing that times out',
    cluster: 'pair',
    damage: 'node1# pcs stonith update fence pcmk_reboot_timeout=1s; pcs property set stonith-timeout=1s',
    repair: 'node1# pcs stonith update fence pcmk_reboot_timeout=60s; pcs property set stonith-timeout=60s',
    right: ['node1# pcs stonith update fence pcmk_reboot_timeout=; pcs property set stonith-timeout=120'],
    wrong: ['node1# pcs property set stonith-timeout=120'],
  },
  {
    name: 'fenced nodes that stay off',
    cluster: 'trio',
    damage: 'node1# pcs property set stonith-action=off',
    repair: 'node1# pcs property set stonith-action=reboot',
    right: ['node1# pcs property unset stonith-action'],
    wrong: ['node1# pcs property set stonith-timeout=120'],
  },
];

const updateQuorum = (option: string) =>
  `node1# pcs cluster stop --all; pcs quorum update ${option}; pcs cluster start --all --wait`;

const QUORUM: readonly ScenarioCase[] = [
  {
    name: 'a quorum device behind a firewall',
    cluster: 'qdevice',
    damage: `qdevice# firewall-cmd --permanent --remove-service=high-availability; firewall-cmd --reload
qdevice# systemctl restart corosync-qnetd`,
    repair: 'qdevice# firewall-cmd --permanent --add-service=high-availability; firewall-cmd --reload',
    right: ['qdevice# firewall-cmd --permanent --add-port=5403/tcp; firewall-cmd --reload\nwait# 30'],
    wrong: [
      'qdevice# firewall-cmd --add-service=high-availability\nwait# 30',
      'node1# pcs property set no-quorum-policy=ignore',
      'qdevice# systemctl disable --now firewalld\nwait# 30',
    ],
  },
  {
    name: 'a stopped quorum device',
    cluster: 'qdevice',
    damage: 'qdevice# systemctl disable --now corosync-qnetd',
    repair: 'qdevice# systemctl enable --now corosync-qnetd',
    right: ['qdevice# pcs qdevice start net; pcs qdevice enable net'],
    wrong: [
      'qdevice# systemctl start corosync-qnetd',
      'node1# pcs quorum device remove',
      'node1# pcs quorum device remove; pcs stonith update fence pcmk_delay_base=node1:5s',
    ],
  },
  {
    name: 'quorum that is ignored',
    cluster: 'trio',
    damage: 'node1# pcs property set no-quorum-policy=ignore',
    repair: 'node1# pcs property set no-quorum-policy=stop',
    right: ['node2# pcs property unset no-quorum-policy'],
    wrong: [FENCING_OFF, 'node1# pcs property set no-quorum-policy=freeze'],
  },
  {
    name: 'two nodes that are out of the cluster',
    cluster: 'trio',
    damage: 'node1# pcs cluster disable node2 node3; pcs cluster stop node2 node3 --force',
    repair: 'node1# pcs cluster start node2 node3 --wait; pcs cluster enable --all',
    right: ['node2-3# systemctl enable --now corosync pacemaker'],
    wrong: ['node1# pcs cluster start --all --wait', 'node1# pcs quorum expected-votes 1'],
  },
  {
    name: 'a node that starts alone',
    cluster: 'pair',
    damage: updateQuorum('wait_for_all=0'),
    repair: updateQuorum('wait_for_all=1'),
    right: [updateQuorum('wait_for_all=')],
    wrong: [updateQuorum('last_man_standing=1')],
  },
  {
    name: 'two nodes without two_node',
    cluster: 'pair',
    damage: `node1-2# sed -i '/two_node/d' /etc/corosync/corosync.conf
node1# pcs cluster stop --all; pcs cluster start --all --wait`,
    repair: `node1-2# sed -i 's/provider: corosync_votequorum/&\\n    two_node: 1/' /etc/corosync/corosync.conf
node1# pcs cluster stop --all; pcs cluster start --all --wait`,
    right: [
      `node2# sed -i 's/provider: corosync_votequorum/&\\n    two_node: 1/' /etc/corosync/corosync.conf
node2# pcs cluster sync; pcs cluster reload corosync`,
    ],
    wrong: [
      'node1# pcs property set no-quorum-policy=ignore',
      'node1# pcs cluster stop --all; pcs quorum update auto_tie_breaker=1; pcs cluster start --all --wait',
    ],
  },
];

const threshold = (value: string) => `node1# pcs resource meta website migration-threshold=${value}`;

const CONSTRAINTS: readonly ScenarioCase[] = [
  {
    name: 'a forgotten ban',
    cluster: 'trio',
    damage: 'node1# pcs resource ban web node2; pcs constraint location web avoids node3',
    repair: 'node1# pcs resource clear web; pcs constraint remove location-web-node3--INFINITY',
    right: [
      `node2# pcs constraint remove cli-ban-web-on-node2 location-web-node3--INFINITY
node2# pcs constraint location web prefers node1=50`,
    ],
    wrong: ['node1# pcs resource clear web', 'node1# pcs constraint location web prefers node2'],
  },
  {
    name: 'a closed port of pcsd beside a ban',
    cluster: 'pair',
    damage: `node2# firewall-cmd --permanent --remove-service=high-availability; firewall-cmd --permanent --add-port=5404-5412/udp; firewall-cmd --reload
node1# pcs resource ban web node2`,
    repair: `node2# firewall-cmd --permanent --add-port=2224/tcp; firewall-cmd --reload
node1# pcs resource clear web`,
    right: [
      `node2# firewall-cmd --add-service=high-availability; firewall-cmd --runtime-to-permanent
node1# pcs resource clear web`,
    ],
    wrong: ['node1# pcs resource clear web'],
  },
  {
    name: 'a service that fails back',
    cluster: 'pair',
    damage: 'node1# pcs resource defaults update resource-stickiness=0; pcs constraint location web prefers node1=50',
    repair: 'node1# pcs resource defaults update resource-stickiness=100',
    right: ['node1# pcs resource meta web resource-stickiness=INFINITY'],
    wrong: [
      'node1# pcs resource defaults update resource-stickiness=10',
      'node1# pcs constraint location web avoids node1',
      'node1# pcs constraint location web prefers node2=200',
    ],
  },
  {
    name: 'a second service that must not fail back',
    cluster: 'trio',
    damage: '',
    repair: `${SECOND_ADDRESS}
node1# pcs resource meta kiosk resource-stickiness=200`,
    right: [SECOND_ADDRESS],
    wrong: [
      `${SECOND_ADDRESS}
node1# pcs resource meta kiosk resource-stickiness=10`,
    ],
  },
  {
    name: 'a service that is to fail back',
    cluster: 'pair',
    damage: 'node1# pcs resource defaults update resource-stickiness=500; pcs constraint location web prefers node2=50',
    repair: 'node1# pcs resource defaults update resource-stickiness=0',
    right: ['node1# pcs constraint location vip prefers node2=INFINITY'],
    wrong: ['node1# pcs node standby node1 --wait; pcs node unstandby node1 --wait'],
  },
  {
    name: 'an address without its server',
    cluster: 'trio',
    damage: 'node1# pcs resource ungroup web; pcs resource move website node2 --wait',
    repair: `node1# pcs constraint colocation add website with vip INFINITY
node1# pcs constraint order vip then website`,
    right: ['node1# pcs resource group add shop vip website'],
    wrong: [
      'node1# pcs resource move website node1 --wait',
      'node1# pcs constraint colocation add website with vip INFINITY',
    ],
  },
  {
    name: 'a preference that is to be built',
    cluster: 'trio',
    damage: '',
    repair: `node1# pcs constraint location web prefers node2=500
node1# pcs constraint location web avoids node3`,
    right: ['node1# pcs constraint location vip prefers node2; pcs constraint location vip avoids node3'],
    wrong: [
      'node1# pcs resource move web node2 --wait; pcs constraint location web avoids node3',
      'node1# pcs constraint location web prefers node2=500; pcs constraint location web prefers node1=100',
    ],
  },
  {
    name: 'a threshold that the ticket leaves open',
    cluster: 'pair',
    damage: threshold('1'),
    repair: threshold('3'),
    right: [threshold('5'), threshold('')],
    wrong: ['node1# pcs resource meta website failure-timeout=60s'],
  },
  {
    name: 'a threshold that the ticket gives',
    cluster: 'pair',
    damage: threshold('1'),
    repair: threshold('3'),
    ticked: /migration-threshold$/,
    right: ['node1# pcs resource update website meta migration-threshold=3'],
    wrong: [threshold('5')],
  },
  {
    name: 'constraints that only advise',
    cluster: 'trio',
    damage: `node1# pcs resource create queue IPaddr2 ip=192.168.90.210; pcs resource create worker ocf:heartbeat:Dummy
node1# pcs constraint colocation add worker with queue 50 id=near; pcs constraint order queue then worker kind=Optional id=later`,
    repair: `node1# pcs constraint delete near later
node1# pcs constraint colocation add worker with queue INFINITY; pcs constraint order queue then worker`,
    right: ['node1# pcs resource group add jobs queue worker'],
    wrong: ['node1# pcs constraint delete near; pcs constraint colocation add worker with queue INFINITY'],
  },
  {
    name: 'a server that nobody monitors',
    cluster: 'pair',
    damage: 'node1# pcs resource op remove website monitor',
    repair: 'node1# pcs resource op add website monitor interval=10s',
    right: ['node1# pcs resource update website op monitor interval=60s'],
    wrong: ['node1# pcs resource op add website monitor interval=10s on-fail=ignore', 'node1# systemctl enable httpd'],
  },
  {
    name: 'a job that is to keep away from the website',
    cluster: 'trio',
    damage:
      'node1# pcs resource create batch ocf:pacemaker:Dummy; pcs constraint colocation add batch with web INFINITY',
    repair: `node1# pcs constraint remove colocation-batch-web-INFINITY
node1# pcs constraint colocation add batch with web -INFINITY`,
    right: [
      'node1# pcs constraint remove colocation-batch-web-INFINITY; pcs constraint colocation add batch with vip -INFINITY',
    ],
    wrong: [
      'node1# pcs constraint remove colocation-batch-web-INFINITY; pcs resource move batch node3 --wait',
      'node1# pcs resource delete batch',
    ],
  },
  {
    name: 'maintenance that nobody has ended',
    cluster: 'pair',
    damage: 'node1# pcs node standby node2; pcs resource unmanage website',
    repair: 'node1# pcs node unstandby node2; pcs resource manage website',
    right: ['node2# pcs node unstandby --all; pcs resource meta website is-managed=true'],
    wrong: ['node1# pcs node unstandby node2', 'node1# pcs resource manage website'],
  },
];

const TARGET = 'iqn.2023-02.com.example:blocks';
const ISCSI_MANUAL = 'iscsiadm -m node -o update -n node.startup -v manual';
const ISCSI_AUTOMATIC = 'iscsiadm -m node -o update -n node.startup -v automatic';

const targetPassword = (user: string, password: string) =>
  `node4# targetcli /iscsi/${TARGET}/tpg1/acls/iqn.2023-02.com.example:node2.init set auth userid=${user} password=${password}
node4# targetcli saveconfig`;

const CHAP_LOGIN = `node2# iscsiadm -m node -o update -n node.session.auth.authmethod -v CHAP
node2# iscsiadm -m node -o update -n node.session.auth.username -v shop
node2# iscsiadm -m node -o update -n node.session.auth.password -v secret123456`;

const ISCSI: readonly ScenarioCase[] = [
  {
    name: 'a target that has begun to ask for a password',
    cluster: 'san',
    damage: `${targetPassword('shop', 'secret123456')}\nnode2# iscsiadm -m node -u`,
    repair: `${CHAP_LOGIN}; iscsiadm -m node -l`,
    right: [`${CHAP_LOGIN}; systemctl restart iscsi`],
    wrong: [`${targetPassword('', '')}\nnode2# iscsiadm -m node -l`],
  },
  {
    name: 'a node that has logged out',
    cluster: 'san',
    damage: `node2# ${ISCSI_MANUAL}; iscsiadm -m node -u`,
    repair: `node2# ${ISCSI_AUTOMATIC}; iscsiadm -m node -l`,
    right: [`node2# ${ISCSI_AUTOMATIC}; reboot`],
    wrong: ['node2# iscsiadm -m node -l', 'node1# pcs constraint location web avoids node2'],
  },
  {
    name: 'a target that is not restored at boot',
    cluster: 'san',
    damage: 'node4# systemctl disable target',
    repair: 'node4# systemctl enable target',
    right: ['node4# targetcli saveconfig; systemctl enable --now target.service'],
    wrong: ['node4# targetcli saveconfig'],
  },
  {
    name: 'a wrong initiator name',
    cluster: 'san',
    damage: `node3# cp /etc/iscsi/initiatorname.iscsi /root/name; iscsiadm -m node -u
node3# echo InitiatorName=iqn.2023-02.com.example:spare > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid`,
    repair: 'node3# cp -f /root/name /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid; iscsiadm -m node -l',
    right: [
      `node4# targetcli /iscsi/${TARGET}/tpg1/acls create iqn.2023-02.com.example:spare; targetcli saveconfig
node3# iscsiadm -m node -l`,
    ],
    wrong: [
      `node4# targetcli /iscsi/${TARGET}/tpg1 set attribute generate_node_acls=1 demo_mode_write_protect=0; targetcli saveconfig
node3# iscsiadm -m node -l`,
    ],
  },
  {
    name: 'a closed port of the mirror',
    cluster: 'drbd',
    damage: `node1-2# firewall-cmd --permanent --remove-port=7788/tcp; firewall-cmd --reload
node2# drbdadm disconnect --force r0; drbdadm connect r0`,
    repair: 'node1-2# firewall-cmd --permanent --add-port=7788/tcp; firewall-cmd --reload\nwait# 60',
    right: [
      `node1-2# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address=192.168.90.0/24 port port=7788 protocol=tcp accept'; firewall-cmd --reload
wait# 60`,
    ],
    wrong: ['node1-2# firewall-cmd --add-port=7788/tcp\nwait# 60'],
  },
  {
    name: 'a closed port of the target',
    cluster: 'san',
    damage: `node4# firewall-cmd --permanent --remove-service=iscsi-target --remove-port=3260/tcp; firewall-cmd --reload
node2# iscsiadm -m node -u`,
    repair: `node4# firewall-cmd --permanent --add-port=3260/tcp; firewall-cmd --reload
node2# iscsiadm -m node -l`,
    right: [
      `node4# firewall-cmd --add-service=iscsi-target; firewall-cmd --runtime-to-permanent
node2# iscsiadm -m node -l`,
    ],
    wrong: ['node4# firewall-cmd --add-port=3260/tcp\nnode2# iscsiadm -m node -l'],
  },
];

const newVolume = (
  size: string,
  type: string,
  place = 'web --before vip',
) => `node1# vgcreate --setautoactivation n archive /dev/sdc
node1# lvcreate -n invoices -L ${size} archive; mkfs.${type} /dev/archive/invoices; vgchange -an archive
node2-3# lvmdevices --adddev /dev/sdc
node1# pcs resource create archive LVM-activate vgname=archive vg_access_mode=system_id --group ${place}
node1# pcs resource create invoices Filesystem device=/dev/archive/invoices directory=/srv/invoices fstype=${type} --group ${place}`;

const LVM: readonly ScenarioCase[] = [
  {
    name: 'nodes without a system ID',
    cluster: 'san',
    damage: `node2-3# sed -i 's/system_id_source = "uname"/system_id_source = "none"/' /etc/lvm/lvm.conf`,
    repair: `node2-3# sed -i 's/system_id_source = "none"/system_id_source = "uname"/' /etc/lvm/lvm.conf`,
    right: [`node2-3# sed -i 's/^.*system_id_source = .*/    system_id_source="uname"/' /etc/lvm/lvm.conf`],
    wrong: [`node2# sed -i 's/system_id_source = "none"/system_id_source = "uname"/' /etc/lvm/lvm.conf`],
  },
  {
    name: 'a wrong device of the file system',
    cluster: 'san',
    damage: 'node1# pcs resource update fs device=/dev/data/web',
    repair: `node1# pcs resource update fs device=/dev/data/www\n${CLEANUP}`,
    right: [`node1# pcs resource update fs device=/dev/mapper/data-www\n${CLEANUP}`],
    wrong: [
      `node3# lvrename data www web; mkfs.xfs -f /dev/data/web; pcs resource cleanup; crm_resource --wait
node3# echo Welcome > /var/www/html/index.html; restorecon -R /var/www/html`,
      `node1# pcs resource delete fs\nnode1-3# echo Welcome > /var/www/html/index.html\n${CLEANUP}`,
    ],
  },
  {
    name: 'a volume that is to grow',
    cluster: 'san',
    damage: '',
    repair: `node1# vgextend data /dev/sdc; lvextend -r -L +500M data/www
node2-3# lvmdevices --adddev /dev/sdc`,
    right: [
      `node1# pvcreate /dev/sdc; vgextend data /dev/sdc; lvextend -L +500M /dev/data/www; xfs_growfs /var/www/html
node2-3# lvmdevices --adddev /dev/sdc`,
      `node1# vgextend data /dev/sdc; lvextend -r -l +100%FREE data/www
node2-3# lvmdevices --adddev /dev/sdc`,
    ],
    wrong: [
      `node1# vgextend data /dev/sdc; lvextend -L +500M data/www
node2-3# lvmdevices --adddev /dev/sdc`,
      'node1# vgextend data /dev/sdc; lvextend -r -L +500M data/www',
    ],
  },
  {
    name: 'a volume that is to be built',
    cluster: 'san',
    damage: '',
    repair: newVolume('1G', 'xfs'),
    right: [`${newVolume('1200M', 'xfs', 'own')}\nnode1# pcs constraint colocation add own with web`],
    wrong: [newVolume('500M', 'xfs'), newVolume('1G', 'ext4'), newVolume('1G', 'xfs', 'own')],
  },
  {
    name: 'a disk that the devices file lacks',
    cluster: 'san',
    damage: 'node2# lvmdevices --deldev /dev/sdb',
    repair: 'node2# lvmdevices --adddev /dev/sdb',
    right: ['node2# rm -f /etc/lvm/devices/system.devices'],
    wrong: ['node2# lvmdevices --adddev /dev/sdc', 'node1# pcs resource ban web node2'],
  },
];

const DRBD: readonly ScenarioCase[] = [
  {
    name: 'a disconnected mirror',
    cluster: 'drbd',
    damage: 'node2# drbdadm disconnect r0',
    repair: 'node2# drbdadm connect r0',
    right: ['node1-2# drbdadm adjust all'],
    wrong: [CLEANUP, 'node1# pcs node standby node2 --wait'],
  },
  {
    name: 'a mount that does not follow the primary',
    cluster: 'drbd',
    damage: 'node1# pcs constraint remove colocation-web-data-clone-INFINITY order-data-clone-web-mandatory',
    repair: `node1# pcs constraint colocation add web with Promoted data-clone
node1# pcs constraint order promote data-clone then start web`,
    right: [
      `node1# pcs constraint order promote data-clone then start fs
node1# pcs constraint colocation add fs with Promoted data-clone INFINITY`,
    ],
    wrong: [
      'node1# pcs constraint colocation add web with Promoted data-clone',
      'node1# pcs constraint colocation add web with data-clone; pcs constraint order data-clone then web',
    ],
  },
  {
    name: 'asynchronous replication',
    cluster: 'drbd',
    damage: `node1-2# sed -i '/protocol/d; s/^resource r0 {/&\\n  protocol A;/' /etc/drbd.d/r0.res; drbdadm disconnect r0
node1-2# drbdadm adjust r0`,
    repair: `node1-2# sed -i 's/protocol A/protocol C/' /etc/drbd.d/r0.res; drbdadm disconnect r0
node1-2# drbdadm adjust r0`,
    right: [`node1-2# sed -i '/protocol A/d' /etc/drbd.d/r0.res; drbdadm disconnect r0\nnode1-2# drbdadm adjust all`],
    wrong: [
      `node1-2# sed -i 's/protocol A/protocol B/' /etc/drbd.d/r0.res; drbdadm disconnect r0\nnode1-2# drbdadm adjust r0`,
      `node1-2# sed -i 's/protocol A/protocol C/' /etc/drbd.d/r0.res`,
    ],
  },
  {
    name: 'a wrong port that has no effect yet, and a failure to clear',
    cluster: 'drbd',
    damage: `node1# pkill -9 httpd; sleep 40
node2# sed -i s/110:7788/110:7798/ /etc/drbd.d/r0.res`,
    repair: `node2# sed -i s/7798/7788/ /etc/drbd.d/r0.res\n${CLEANUP}`,
    ticked: /^cleaned$/,
    right: [`node2# sed -i 's/address \\(.*\\):7798;/\\n    address \\1:7788;\\n/' /etc/drbd.d/r0.res\n${CLEANUP}`],
    wrong: ['node2# sed -i s/7798/7788/ /etc/drbd.d/r0.res', CLEANUP],
  },
  {
    name: 'a split brain',
    cluster: 'drbd',
    damage: `node1# pcs resource unmanage data-clone; drbdadm disconnect r0; echo 'Order 17' > /var/www/html/orders.txt; sync
node2# drbdadm disconnect r0; drbdadm primary --force r0; mount /dev/drbd0 /mnt; echo stray > /mnt/stray; umount /mnt; drbdadm secondary r0
node1-2# drbdadm connect r0
wait# 20
node1# pcs resource manage data-clone`,
    repair: `node2# drbdadm connect --discard-my-data r0
node1# drbdadm connect r0`,
    right: ['node2# drbdadm invalidate r0; drbdadm adjust r0\nnode1# drbdadm adjust r0'],
    wrong: [
      `node1# pcs resource disable web --wait; pcs resource unmanage data-clone; drbdadm secondary r0; drbdadm connect --discard-my-data r0
node2# drbdadm connect r0
wait# 30
node1# pcs resource manage data-clone; pcs resource enable web; pcs resource cleanup`,
      'node1-2# drbdadm connect r0',
    ],
  },
];

export const SCENARIO_CASES: readonly ScenarioCase[] = [
  ...FENCING,
  ...QUORUM,
  ...CONSTRAINTS,
  ...ISCSI,
  ...LVM,
  ...DRBD,
];
