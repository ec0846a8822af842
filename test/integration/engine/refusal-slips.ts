/** Attempts, and the slips that stop them. Each list is in the order of the attempt's way. */
import type { Hop } from '../../../src/world/refusal';

/** Commands are written `MACHINE# COMMAND`. */
export interface Slip {
  readonly hop: Hop;
  readonly machine: string;
  readonly subject: string;
  readonly make: string;
  readonly repair: string;
}

export interface Scenario {
  /** A start of test/examples/starts.ts, or a practice cluster. */
  readonly start: string;
  readonly setup?: readonly string[];
  readonly attempt: string;
  readonly slips: readonly Slip[];
}

/** `{wrong|right}` in a command stands for the slip and its repair. */
function slip(hop: Hop, subject: string, command: string, machine = command.split('#')[0] ?? ''): Slip {
  const choice = /\{([^|]*)\|([^}]*)\}/g;
  return { hop, machine, subject, make: command.replace(choice, '$1'), repair: command.replace(choice, '$2') };
}

const IQN = 'iqn.2023-02.com.example';
const TPG = `targetcli iscsi/${IQN}:blocks/tpg1`;
const ALIAS = 'node1# echo 192.168.90.140 server >> /etc/hosts';
const LOGOUT = 'node1# iscsiadm -m node -u';
const INSTALL = 'dnf -y --enablerepo=highavailability install';
const DISK_LINK = 'node1# ln -s /dev/sdb /dev/fence';
const SBD_DISK = [
  `node1# ${INSTALL} sbd fence-agents-sbd; sbd -d /dev/sdb create; sbd -d /dev/sdb allocate node2`,
  DISK_LINK,
];

const diskLink = slip('device', '/dev/fence', 'node1# ln -sf /dev/{sdz|sdb} /dev/fence');
const name = slip('name', 'server', 'node1# sed -i s/{server/sevrer|sevrer/server}/ /etc/hosts');
const link = slip(
  'link',
  'eth1',
  'host# virsh domif-setlink node1 $(virsh domiflist node1 | grep internal | grep -o "52:.*") {down|up}',
  'node1',
);
const rule = (port: number, machine = 'node1') =>
  slip(
    'firewall',
    `${port}/tcp`,
    `${machine}# iptables -{I|D} OUTPUT -p tcp --dport ${port} -j REJECT --reject-with icmp-host-prohibited`,
  );
const zone = (service: string, port: number) =>
  slip('firewall', `${port}/tcp`, `node4# firewall-cmd --{remove|add}-service=${service}`);
const unit = (service: string, port: number, machine = 'node4') =>
  slip('listener', `${port}/tcp`, `${machine}# systemctl {stop|start} ${service}`);
const password = (user: string, machine = 'node4') =>
  slip('password', user, `${machine}# echo ${user}:{other|centos} | chpasswd`);
const portal = slip('listener', '3260/tcp', `node4# ${TPG}/portals {delete|create} 0.0.0.0 3260`);
const mountPoint = slip('mount-point', '/mnt', 'node1# {rmdir|mkdir} /mnt');

export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'iSCSI discovery': {
    start: 'san',
    setup: [ALIAS, LOGOUT],
    attempt: 'node1# iscsiadm -m discovery -t st -p server',
    slips: [
      name,
      link,
      rule(3260),
      zone('iscsi-target', 3260),
      portal,
      slip('password', `${IQN}:node1.init`, 'node4# targetcli iscsi/ set discovery_auth enable={1|0}'),
    ],
  },
  'iSCSI login': {
    start: 'san',
    setup: [LOGOUT],
    attempt: 'node1# iscsiadm -m node -l',
    slips: [
      link,
      zone('iscsi-target', 3260),
      portal,
      slip(
        'acl',
        `${IQN}:nod1.init`,
        `node1# echo InitiatorName=${IQN}:{nod1|node1}.init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid`,
        'node4',
      ),
      slip('password', `${IQN}:node1.init`, `node4# ${TPG} set attribute authentication={1|0}`),
    ],
  },
  ssh: {
    start: 'san',
    setup: [ALIAS, 'node1# dnf -y install sshpass', 'node4# useradd kim; echo kim:centos | chpasswd'],
    attempt: 'node1# sshpass -p centos ssh -o StrictHostKeyChecking=no kim@server true',
    slips: [
      name,
      link,
      rule(22),
      zone('ssh', 22),
      unit('sshd', 22),
      slip(
        'account',
        'kim',
        'node4# echo {DenyUsers kim|} > /etc/ssh/sshd_config.d/00.conf; systemctl try-restart sshd',
      ),
      password('kim'),
    ],
  },
  ping: {
    start: 'san',
    setup: [ALIAS],
    attempt: 'node1# ping -c 1 server',
    slips: [
      name,
      slip('route', '192.168.90.140', 'node1# ip address {del|add} 192.168.90.110/24 dev eth1'),
      slip('address', '192.168.90.140', 'host# virsh {suspend|resume} node4', 'node4'),
      slip('firewall', 'ICMP', 'node1# iptables -{I|D} INPUT -p icmp -j DROP'),
    ],
  },
  curl: {
    start: 'san',
    setup: [
      ALIAS,
      'node4# dnf -y install httpd; echo hi > /var/www/html/index.html; systemctl start httpd; firewall-cmd --add-service=http',
    ],
    attempt: 'node1# curl -f server',
    slips: [
      name,
      link,
      zone('http', 80),
      unit('httpd', 80),
      slip(
        'selinux',
        '/var/www/html/index.html',
        'node4# chcon -t {admin_home_t|httpd_sys_content_t} /var/www/html/index.html',
      ),
      slip('page', '/var/www/html/index.html', 'node4# chmod {600|644} /var/www/html/index.html'),
    ],
  },
  wget: {
    start: 'ready',
    setup: [
      'node1# dnf -y install wget',
      'node4# dnf -y install httpd; echo hi > /var/www/html/index.html; systemctl start httpd; firewall-cmd --add-service=http',
    ],
    attempt: 'node1# wget node4',
    slips: [
      slip('name', 'node4', 'node1# sed -i /node4/s/{140/120|120/140}/ /etc/hosts'),
      zone('http', 80),
      unit('httpd', 80),
      slip('page', '/var/www/html/index.html', 'node4# chmod {600|644} /var/www/html/index.html'),
    ],
  },
  'pcs host auth': {
    start: 'san',
    setup: [ALIAS],
    attempt: 'node1# pcs host auth -u hacluster -p centos server node2.example.com',
    slips: [name, zone('high-availability', 2224), unit('pcsd', 2224), password('hacluster')],
  },
  'a local mount': {
    start: 'san',
    setup: ['node1# mkfs.xfs /dev/sdb'],
    attempt: 'node1# mount /dev/sdb /mnt',
    slips: [
      mountPoint,
      slip('device', '/dev/sdb', 'node1# iscsiadm -m node -{u|l}'),
      slip('filesystem', '/dev/sdb', 'node1# {wipefs -a|mkfs.xfs} /dev/sdb'),
    ],
  },
  'an NFS mount': {
    start: 'san',
    setup: [
      ALIAS,
      'node1# dnf -y install nfs-utils',
      'node4# dnf -y install nfs-utils; echo "/srv *" > /etc/exports; systemctl start nfs-server; firewall-cmd --add-service=nfs',
    ],
    attempt: 'node1# mount -o retry=0 server:/srv /mnt',
    slips: [
      mountPoint,
      name,
      zone('nfs', 2049),
      unit('nfs-server', 2049),
      slip('export', '/srv', 'node4# echo "/srv {10.0.0.1|*}" > /etc/exports; exportfs -r'),
    ],
  },
  'a GFS2 mount': {
    start: 'gfs2',
    setup: ['node1# umount /mnt'],
    attempt: 'node1# timeout 10 mount /dev/vg/lv /mnt',
    slips: [
      slip('device', '/dev/vg/lv', 'node1# lvchange -a{n|sy} vg/lv'),
      rule(21064),
      slip('journal', '/dev/dm-', 'node3# {mount /dev/vg/lv|umount} /mnt', 'node1'),
    ],
  },
  'LVM activation': {
    start: 'san',
    setup: [
      'node2# sed -i \'s/.*system_id_source = .*/system_id_source = "uname"/\' /etc/lvm/lvm.conf',
      'node1# vgcreate vg /dev/sdb; lvcreate -an -Zn -L 100M -n lv vg',
    ],
    attempt: 'node1# lvchange -ay vg/lv',
    slips: [
      slip('volume-group', 'vg', 'node1# iscsiadm -m node -{u|l}'),
      slip('owner', 'vg', 'node2# vgchange -y --systemid {$(uname -n)|""} vg', 'node1'),
    ],
  },
  'activation of a shared volume': {
    start: 'gfs2',
    setup: ['node1# lvcreate -an -Zn -L 100M -n other vg'],
    attempt: 'node3# lvchange -asy vg/other',
    slips: [slip('lock', 'vg/other', 'node1# lvchange -a{ey|n} vg/other', 'node3')],
  },
  'the start of a guest': {
    start: 'bare',
    setup: ['host# virsh destroy node4'],
    attempt: 'host# virsh start node4',
    slips: [
      slip('image', 'node4', 'host# cd /var/lib/libvirt/images; {mv *node4* /tmp|mv /tmp/*node4* .}'),
      slip('network', 'internal', 'host# virsh net-{destroy|start} internal'),
    ],
  },
  fence_scsi: {
    start: 'scsi',
    setup: ['node2# fence_scsi -o on -d /dev/sdb -k 2', 'node1# fence_scsi -o on -d /dev/sdb -k 1', DISK_LINK],
    attempt: 'node1# fence_scsi -o off -d /dev/fence -k 2',
    slips: [diskLink, slip('reservation', '/dev/fence', 'node1# sg_persist -o -I -S {0|1} /dev/sdb')],
  },
  'fence_scsi on a local disk': {
    start: 'scsi',
    attempt: 'node1# fence_scsi -o on -d /dev/fence -k 1',
    slips: [slip('reservation', '/dev/fence', 'node1# ln -sf /dev/{sda|sdb} /dev/fence')],
  },
  fence_mpath: {
    start: 'scsi',
    setup: [
      `node1# ${INSTALL} fence-agents-mpath device-mapper-multipath`,
      'node1# mpathconf --enable --find_multipaths n --with_multipathd y; sleep 2',
      "node1# sed -i '/^defaults/a reservation_key 0x1' /etc/multipath.conf; ln -s /dev/mapper/mpatha /dev/fence",
    ],
    attempt: 'node1# fence_mpath -o on -d /dev/fence -k 1',
    slips: [
      slip('device', '/dev/fence', 'node1# ln -sf /dev/{sdb|mapper/mpatha} /dev/fence'),
      slip('reservation', '/dev/fence', 'node1# sed -i s/{0x1/0x7|0x7/0x1}/ /etc/multipath.conf'),
    ],
  },
  sbd: {
    start: 'scsi',
    setup: SBD_DISK,
    attempt: 'node1# sbd -d /dev/fence dump',
    slips: [
      diskLink,
      slip(
        'sbd-header',
        '/dev/fence',
        'node1# {dd if=/dev/zero of=/dev/sdb bs=1M count=1 oflag=direct|sbd -d /dev/sdb create}',
      ),
    ],
  },
  fence_sbd: {
    start: 'scsi',
    setup: SBD_DISK,
    attempt: 'node1# fence_sbd --devices=/dev/fence -n node2 -o reboot',
    slips: [diskLink, slip('slot', 'node2', 'node1# sbd -d /dev/sdb {create|allocate node2}')],
  },
  fencing: {
    start: 'after-practice-trio',
    setup: ['node1# pcs property set start-failure-is-fatal=false; pcs resource unmanage kvm'],
    attempt: 'node1# pcs stonith fence node3',
    slips: [
      slip('fence-device', 'node3', 'node1# pcs stonith {disable|enable} kvm'),
      unit('sshd', 22, 'host'),
      slip('password', 'root', 'node1# pcs stonith update kvm password={other|centos}', 'host'),
      slip('guest', 'nod3', 'node1# pcs stonith update kvm pcmk_host_map=node3:{nod3|node3}', 'host'),
    ],
  },
  'a live migration': {
    start: 'after-guest',
    setup: ['node1# pcs property set maintenance-mode=true', 'node1# echo 192.168.90.120 server >> /etc/hosts'],
    attempt: 'node1# virsh migrate --live shop qemu+ssh://node2/system --migrateuri tcp://server',
    slips: [
      unit('sshd', 22, 'node2'),
      name,
      rule(49152),
      slip('firewall', '49152/tcp', 'node2# firewall-cmd --{remove|add}-port=49152-49215/tcp'),
    ],
  },
};
