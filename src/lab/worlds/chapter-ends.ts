import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { Chapter } from './chapters';
import { mustRun, withSan } from './san';

/* The commands of each course chapter, corrected where needed and including the steps that the slides assume. */

type Commands = readonly [machine: string, ...lines: string[]];

const NODES = ['node1', 'node2', 'node3', 'node4'];
const NAMES = NODES.map((node) => `${node}.example.com`);
const AUTH = `pcs host auth -u hacluster -p centos ${NAMES.join(' ')}`;
const SETTLE_MS = 60_000;

const onAllNodes = (...lines: string[]) => NODES.map((node): Commands => [node, ...lines]);
const setup = (count: number) =>
  `pcs cluster setup ha_cluster_lab ${NAMES.slice(0, count).join(' ')} --enable --start --wait=120`;
const allowServices = (services: string) =>
  `firewall-cmd --permanent --add-service={${services}}; firewall-cmd --reload`;
const group = (name: string, ...resources: string[]): Commands => [
  'node1',
  ...resources.map((each) => `pcs resource create ${each} --group ${name} --wait`),
];

function network(name: string, address: string, dhcp = ''): Commands {
  return [
    'host',
    `echo "<network><name>${name}</name><ip address='${address}' netmask='255.255.255.0'>${dhcp}</ip></network>" > ${name}-network.xml`,
    `virsh net-define ${name}-network.xml; virsh net-start ${name}; virsh net-autostart ${name}`,
  ];
}

/**
 * Creates XFS on a logical volume that fills a shared disk, usable from every node. `populate` runs while it is on
 * /mnt.
 */
function volume(disk: string, name: string, populate = ''): Commands[] {
  const device = `/dev/vg_${name}/lv_${name}`;
  return [
    [
      'node1',
      `parted --script ${disk} mklabel gpt mkpart primary 0% 100% set 1 lvm on`,
      `vgcreate --setautoactivation n vg_${name} ${disk}1; lvcreate -l 100%FREE -n lv_${name} vg_${name}; mkfs.xfs ${device}`,
      `mount ${device} /mnt`,
      populate,
      `umount /mnt; vgchange -an vg_${name}`,
    ],
    ...onAllNodes(`partprobe ${disk}; lvmdevices --adddev ${disk}1`),
  ];
}

const activation = (id: string, name: string) => `${id} LVM-activate vgname=vg_${name} vg_access_mode=system_id`;
const mount = (id: string, name: string, directory: string) =>
  `${id} Filesystem device=/dev/vg_${name}/lv_${name} directory=${directory} fstype=xfs`;
const EXPORT = 'exportfs clientspec=192.168.90.0/255.255.255.0 options=rw,sync,no_root_squash';

const ENDS: Readonly<Record<Chapter, readonly [from: string, ...Commands[]]>> = {
  'vm-prepare': [
    'empty',
    [
      'host',
      'dnf -y groupinstall "Virtualization Host"; dnf -y install libguestfs-tools-c',
      'systemctl enable --now libvirtd',
    ],
  ],
  'vm-network': [
    'after-vm-prepare',
    network('internal', '192.168.90.1', "<dhcp><range start='192.168.90.2' end='192.168.90.254'/></dhcp>"),
    network('storage', '192.168.100.1'),
  ],
  // From here on the machines boot from sda, so that shared disks have the names that the slides print.
  'vm-image': ['bare'],
  snapshot: ['bare', ['host', ...NODES.map((node) => `virsh snapshot-create-as ${node} ${node}-pcs-setup`)]],
  net: [
    'after-snapshot',
    ...NODES.map(
      (node, at): Commands => [
        node,
        `nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.1${at + 1}0/24 ipv4.never-default yes`,
        `hostnamectl set-hostname ${node}.example.com`,
      ],
    ),
  ],
  'hosts-ssh': [
    'after-net',
    ...onAllNodes(
      `echo '${NODES.map((node, at) => `192.168.90.1${at + 1}0 ${node}.example.com ${node}`).join('\n')} storage cli' >> /etc/hosts`,
      'dnf --enablerepo=highavailability -y install pacemaker pcs firewalld; systemctl enable --now firewalld pcsd',
      'firewall-cmd --add-service=high-availability; firewall-cmd --runtime-to-permanent; echo centos | passwd --stdin hacluster',
    ),
    [
      'node4',
      'dnf -y install sshpass; ssh-keygen -t rsa -N "" -f ~/.ssh/id_rsa; echo StrictHostKeyChecking=no > ~/.ssh/config',
    ],
  ],
  // Stops before the last slide, which destroys the cluster that the next chapter needs.
  'first-cluster': ['after-hosts-ssh', ['node4', AUTH, setup(3)]],
  'node-add': [
    'after-first-cluster',
    ['node1', AUTH, 'pcs cluster node add node4.example.com --enable --start --wait=120'],
  ],
  'iscsi-client': ['after-hosts-ssh'],
  'ha-rebuild': ['after-iscsi-client', ['node4', AUTH, setup(4)]],
  fencing: [
    'after-ha-rebuild',
    ...onAllNodes('dnf --enablerepo=highavailability -y install fence-agents-scsi'),
    [
      'node4',
      `pcs stonith create scsi-shooter fence_scsi pcmk_host_list="${NAMES.join(' ')}" devices=$(ls /dev/disk/by-id/wwn-* | paste -sd,) meta provides=unfencing --wait`,
    ],
  ],
  lvm: [
    'after-fencing',
    ...onAllNodes(`sed -i 's/^.*system_id_source = .*/\tsystem_id_source = "uname"/' /etc/lvm/lvm.conf`),
    ...volume('/dev/sdb', 'ha_lvm'),
    group('ha_lvm_group', activation('lvm_ha_iscsi', 'ha_lvm'), mount('lvm_ha_mount', 'ha_lvm', '/home/lvm_directory')),
  ],
  nfs: [
    'after-lvm',
    ...onAllNodes('dnf -y install nfs-utils; mkdir /nfs_root /nfs_share02', allowServices('nfs3,mountd,rpc-bind,nfs')),
    ...volume('/dev/sdc', 'nfs'),
    group(
      'nfs_iscsi_group',
      activation('nfs_lvm', 'nfs'),
      mount('nfs_share_iscsi', 'nfs', '/nfs-share'),
      'nfs_daemon nfsserver nfs_shared_infodir=/nfs-share/nfs_iscsi nfs_no_notify=true',
      `nfs_root ${EXPORT} directory=/nfs_root fsid=0`,
      `nfs_share02 ${EXPORT} directory=/nfs_share02 fsid=1`,
      'nfs_vip IPaddr2 ip=192.168.90.250 nic=eth1 cidr_netmask=24',
      'nfs_notify nfsnotify source_host=192.168.90.250',
    ),
  ],
  apache: [
    'after-nfs',
    ...onAllNodes(
      'dnf -y install httpd',
      allowServices('http,https'),
      "echo '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>' > /etc/httpd/conf.d/server-status.conf",
    ),
    ...volume('/dev/sdd', 'httpd', 'echo Hello Pacemaker > /mnt/index.html; chcon -R --reference=/var/www/html /mnt'),
    group(
      'ha_httpd',
      activation('httpd_lvm', 'httpd'),
      mount('httpd_fs', 'httpd', '/var/www/html'),
      'httpd_vip IPaddr2 ip=192.168.90.210 cidr_netmask=24',
      'website apache configfile=/etc/httpd/conf/httpd.conf statusurl=http://127.0.0.1/server-status',
    ),
  ],
};

/** Builds the world at the end of a chapter. `worldOf` supplies the world that the chapter starts from. */
export async function chapterEndWorld(
  chapter: Chapter,
  worldOf: (name: string, seed: number) => Promise<World>,
): Promise<World> {
  const [from, ...commands] = ENDS[chapter];
  // Each chapter has its own seed, which students never get. A shared seed would repeat generated ids.
  const before = await worldOf(from, -1 - Object.keys(ENDS).indexOf(chapter));
  const simulation = Simulation.ofFork(
    chapter === 'iscsi-client' ? await withSan(before, NODES) : before,
  ).writingThrough();
  for (const [machine, ...lines] of commands) await mustRun(simulation, machine, ...lines);
  await simulation.runtime.run(simulation.world.now + SETTLE_MS);
  return { ...simulation.world, name: `after-${chapter}` };
}
