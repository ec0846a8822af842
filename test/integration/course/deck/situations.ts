export interface Situation {
  /** A section of slides.sh, `end`, or a start world. */
  readonly start: string;
  readonly script: string;
}

const failover = (node: string, looks: number) =>
  `node4# pcs node standby ${node}.example.com; sleep 60\n${'node4# pcs status\n'.repeat(looks + 1)}`;

const targetOn = (node: string, backstore = 'file') => `${node}# dnf -y install targetcli; mkdir -p /var/lib/iscsi_disks
${node}# firewall-cmd --add-service=iscsi-target; targetcli iscsi/ create iqn.2023-02.com.example:blocks
${node}# targetcli backstores/fileio create ${backstore} /var/lib/iscsi_disks/file-block.raw 2G
${node}# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/${backstore}`;

const NODE1_ADMITTED =
  'node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node1';

const NODE1_CONNECTED = `${targetOn('node4', 'sdb')}
${NODE1_ADMITTED}
node1# dnf -y install iscsi-initiator-utils; echo InitiatorName=iqn.2023-02.com.example:node1 > /etc/iscsi/initiatorname.iscsi
node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login`;

/** What a reader meets who starts from a checkpoint, skips a slide or tries a failover. */
export const DETOURS: readonly (Situation & { raises: readonly string[]; endsWithout?: RegExp })[] = [
  {
    start: 'snapshot',
    script:
      'host# vbmc add --username centos --password centos --port 7755 --libvirt-uri qemu+ssh://root@bare/system node2',
    raises: ['vbmc-bare'],
  },
  {
    start: 'snapshot',
    script:
      'host# virt-builder --size 30G --format qcow2 -o --root-password password:centos /var/lib/libvirtd/images/node4.qcow2 centosstream-8',
    raises: ['node4-image'],
  },
  { start: 'hosts-ssh', script: 'node4# ssh-keygen -t rsa -N "" ~/.ssh/id_rsa', raises: ['keygen-file'] },
  {
    start: 'first-cluster',
    script: `node4# pcs host auth -u hacluster -p centos node{1..3}.example.com
node4# pcs cluster setup ha_cluster_lab node{1..3}.example.com
node1# pcs host auth -u hacluster -p centos node{1..3}.example.com
node4# pcs cluster start --all
node4# pcs status corosync`,
    raises: ['not-a-member', 'not-a-member'],
  },
  {
    start: 'first-cluster',
    script:
      'node4# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com node4.example.com --enable --start',
    raises: ['auth-options'],
  },
  {
    start: 'ready',
    script: `host# virsh snapshot-create-as node4 before
${NODE1_CONNECTED}
host# virsh snapshot-revert node4 before --running
${targetOn('node4')}
${NODE1_ADMITTED}; sleep 30
node1# iscsiadm -m node --login`,
    raises: ['session-from-before'],
  },
  {
    start: 'ready',
    script: `node4# pcs host auth -u hacluster -p centos node{1,3,4}.example.com
node4# pcs cluster setup pcs-lab node{1,3,4}.example.com --start --wait
node4# pcs resource create A ocf:pacemaker:Dummy meta priority=5
node4# pcs constraint location A prefers node1.example.com=100 node2.example.com=10
node4# pcs status
node4# pcs status`,
    raises: ['node2-left-out', 'scores-without-fencing'],
    endsWithout: /Stopped/,
  },
  {
    start: 'ready',
    script: `${targetOn('node4')}\nnode2# parted --script /dev/sdb "mklabel msdos"`,
    raises: ['node2-without-disks'],
  },
  {
    start: 'ready',
    script: `${targetOn('node2')}\nnode4# targetcli backstores/fileio create sde /var/lib/iscsi_disks/sde_disk.img 2G`,
    raises: ['target-on-node2'],
  },
  {
    start: 'dr',
    script: 'node4# pcs constraint location lvm_ha_mount prefers node1=100',
    raises: ['short-node-name'],
  },
  {
    start: 'dr',
    script:
      'node1# pcs resource create lvm_ha_mount FileSystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs --group ha_lvm_group',
    raises: ['placeholder-in-the-way'],
  },
  { start: 'qdevice', script: 'node4# yum install pcs corosync-qnetd', raises: ['repository-disabled'] },
  {
    start: 'after-qnetd',
    script: 'node4# pcs cluster auth -u hacluster -p centos qdevice\nnode4# pcs qdevice status net --full',
    raises: ['old-pcs', 'qdevice-status-on-node'],
  },
  { start: 'nfs', script: 'node4# stonith_admin --reboot node2', raises: ['short-node-name'] },
  {
    start: 'end',
    script: `node4# pcs resource disable gfs2_vg-clone --wait; vgchange --lock-start vg_gfs2; vgremove -fy vg_gfs2
node4# vgcreate --shared --locktype dlm --vg_gfs2 /dev/sde1`,
    raises: ['vg-gfs2-name'],
  },
  {
    start: 'gfs2',
    script: failover('node2', 2),
    raises: ['nfs-without-activation', 'local-exports'],
    endsWithout: /Stopped|Failed/,
  },
  { start: 'gfs2', script: failover('node3', 1), raises: ['httpd-without-activation'], endsWithout: /Stopped|Failed/ },
  { start: 'gfs2', script: failover('node1', 1), raises: ['lvm-on-one-node'], endsWithout: /Stopped|Failed/ },
  {
    start: 'nfs',
    script: `node3# parted --script /dev/sdc mklabel gpt mkpart primary 0% 100%; vgcreate ha_lvm_vg_sdc /dev/sdc1
node2# parted --script /dev/sdc mklabel msdos mkpart primary 0% 100%
node2# pvcreate /dev/sdc1`,
    raises: ['disk-of-lvm-exercise'],
  },
  {
    start: 'apache-prep',
    script: 'node3# pcs resource create vdo_vip IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group vdo_group',
    raises: ['second-nfs-server'],
  },
  {
    start: 'gfs2',
    script: `node1# pcs resource create web_fs Filesystem device=/dev/vg_web/lv_web directory=/var/www/html fstype=xfs --group web_group
node1# pcs constraint location web_group prefers node1.example.com; sleep 60
node1# pcs status`,
    raises: ['second-site-mount-point'],
  },
  {
    start: 'gfs2',
    script: `node4# targetcli backstores/fileio create vdo /var/lib/iscsi_disks/vdo.img 2G
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/vdo
node1-4# iscsiadm -m session --rescan
node3# vgcreate ha_lvm_vg_vdo /dev/sde; lvcreate -l 100%FREE ha_lvm_vg_vdo; vgchange -an ha_lvm_vg_vdo
node4# parted --script /dev/sde mklabel gpt mkpart primary 0% 100%
node3# pcs resource create vdo_lvm LVM-activate vgname=ha_lvm_vg_vdo vg_access_mode=system_id
node3# pcs status`,
    raises: ['disk-of-nfs-exercise'],
  },
  {
    start: 'end',
    script: `node3# pcs resource create mysql_vip IPaddr2 ip=192.168.90.210 cidr_netmask=24
node3# pcs resource config mysql_vip | grep ip=192.168.90.220`,
    raises: ['address-of-web-site'],
  },
  {
    start: 'gfs2',
    script: `node1# pcs cluster setup wordpress-srv node{1..3}.example.com
node1# pcs cluster setup wordpress-srv node{1..3}.example.com`,
    raises: ['old-cluster-in-the-way'],
  },
  {
    start: 'after-volume-2025',
    script: `node3# vgcreate ha_lvm_vg_sdc /dev/sdc
node1# lvmdevices --adddev /dev/sdc
node1# vgextend vg_ha_lvm /dev/sdc`,
    raises: ['disk-of-repository-mirror'],
  },
  {
    start: 'after-volume-2025',
    script: `node1# pcs resource create nfs_daemon nfsserver --group ha_lvm_group
node1# pcs resource create nfs_daemon nfsserver --group nfs_group`,
    raises: ['nfs-in-volume-group'],
  },
  {
    start: 'after-volume-2025',
    script: `node1# pcs resource create httpd_vip IPaddr2 ip=192.168.90.210
node1# pcs resource create tomcat_vip IPaddr2 ip=192.168.90.220
node1# pcs resource create MariaDB_VIP IPaddr2 ip=192.168.90.210 cidr_netmask=24
node1# pcs resource config MariaDB_VIP | grep ip=192.168.90.230`,
    raises: ['addresses-of-both-sites'],
  },
  {
    start: 'after-volume-2025',
    script: `node1# pcs cluster setup first-cluster-nodes node{1,2}.example.com
node1# pcs cluster setup first-cluster-nodes node{1,2}.example.com`,
    raises: ['still-in-last-cluster'],
  },
];

/** The slides' commands, failing for reasons that are not the slides' fault. */
export const OTHER_CAUSES: readonly (Situation & { cause: string })[] = [
  { cause: 'a repeated iSCSI login', start: 'ready', script: `${NODE1_CONNECTED}\nnode1# iscsiadm -m node --login` },
  {
    cause: 'a package that is misspelled too',
    start: 'ipmi',
    script: 'host# dnf install libvirt libvirt-devel pyton3-devel gcc -y',
  },
  {
    cause: 'a setup for which no node was authenticated',
    start: 'first-cluster',
    script: 'node4# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com',
  },
  { cause: 'a start before any setup', start: 'first-cluster', script: 'node4# pcs cluster start --all' },
  { cause: 'a member that is stopped', start: 'acl', script: 'node4# pcs cluster stop\nnode4# pcs cluster status' },
  {
    cause: 'a password that the student changed',
    start: 'dr',
    script: `node1# echo other | passwd --stdin hacluster
node4# pcs host auth -uhacluster -phacluster node1.example.com node2.example.com`,
  },
  {
    cause: 'maintenance mode that the student chose',
    start: 'acl',
    script: 'node4# pcs property set maintenance-mode=true\nnode4# pcs status',
  },
  { cause: 'a name that no node has', start: 'first-cluster', script: 'node4# pcs cluster stop node2' },
  { cause: 'a volume that was never made', start: 'lvm', script: 'node4# mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm' },
  {
    cause: 'an NFS group that was disabled',
    start: 'gfs2',
    script: 'node2# pcs resource disable nfs_iscsi_group --wait\nnode2# pcs status\nnode3# showmount -e',
  },
  {
    cause: 'an NFS group with a wrong device',
    start: 'gfs2',
    script: 'node2# pcs resource update nfs_share_iscsi device=/dev/vg_nfs/typo; sleep 60\nnode2# pcs status',
  },
  {
    cause: 'a web server that was disabled',
    start: 'gfs2',
    script: 'node2# pcs resource disable ha_httpd --wait\nnode2# curl http://192.168.90.210/index.html',
  },
];
