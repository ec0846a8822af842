import { UNRECORDED_GUESTS } from './unrecorded-guests';
import { UNRECORDED_LVM } from './unrecorded-lvm';
import { UNRECORDED_VIRSH } from './unrecorded-virsh';

type Command = readonly [machine: string, command: string];

const DEMO_UNITS = Object.entries({
  sleepy: ['Sleepy demo service', '/bin/sleep 100000\n[Install]\nWantedBy=multi-user.target'],
  broken: ['Broken unit', '/bin/false'],
  noexec: ['Missing binary', '/usr/bin/nosuch'],
  syntax: ['Bad syntax', 'relative'],
  noinst: ['No install section', '/bin/true'],
})
  .map(
    ([name, [description, start]]) =>
      `printf '[Unit]\\nDescription=${description}\\n[Service]\\nExecStart=%b\\n' '${start?.replaceAll('\n', '\\n')}' > /etc/systemd/system/${name}.service`,
  )
  .join('\n');

const START_COROSYNC = `printf '%s\\n' 'totem {' 'version: 2' 'cluster_name: ha_cluster_lab' 'transport: knet' '}' 'nodelist {' \
  ${[1, 2].map((n) => `'node {' 'ring0_addr: 192.168.90.1${n}0' 'name: node${n}' 'nodeid: ${n}' '}'`).join(' ')} '}' \
  'quorum {' 'provider: corosync_votequorum' 'two_node: 1' 'wait_for_all: 0' '}' > /etc/corosync/corosync.conf; systemctl start corosync`;

const MKFS_GFS2 = 'mkfs.gfs2 -O -t ha_cluster_lab:gfs2disk /dev/ha_vg/ha_lv';
const DRBD_RESOURCE = `echo 'resource r0 { protocol C; device /dev/drbd0; disk /dev/vdc; meta-disk internal;
  on node1 { address 192.168.90.110:7788; } on node2 { address 192.168.90.120:7788; } }' > /etc/drbd.d/r0.res`;

const COURSE_LV = '/dev/vg_ha_lvm/lv_ha_lvm';
const COURSE_DIRECTORY = '/home/lvm_directory';
const MOUNT_COURSE_LV = `mount ${COURSE_LV} ${COURSE_DIRECTORY}`;

/**
 * What was done on the recorded machines without being recorded, by the step that follows it. The recorder's scenarios say so, or the
 * step's own output shows it.
 */
export const UNRECORDED: Readonly<Record<string, readonly Command[]>> = {
  ...UNRECORDED_VIRSH,
  ...UNRECORDED_LVM,
  ...UNRECORDED_GUESTS,
  'systemd_firewall:1': [...(UNRECORDED_GUESTS['systemd_firewall:1'] ?? []), ['node2', DEMO_UNITS]],

  // The recorded system leaves 5.5 GB of its disk free, and runs no pcsd.
  'iscsi_target:9': [['node4', 'fallocate -l 2400M /var/tmp/system; systemctl stop pcsd']],
  'iscsi_initiator:162': [['node1', 'iscsiadm -m node --login']],
  'iscsi_target:57': [
    [
      'node4',
      'targetcli clearconfig confirm=True; rm /var/lib/iscsi_disks/*; mkfs.ext4 /dev/vdb; mount /dev/vdb /var/lib/iscsi_disks',
    ],
  ],
  'iscsi_initiator:33': [['node1', 'dmesg -C']],
  // Nobody did this: a real kernel's LUNs race for their letters, ours take them in turn. This gives them as chance did.
  'iscsi_initiator:38': [
    [
      'node1',
      'for d in a b c; do echo 1 > /sys/block/sd$d/device/delete; done; for n in 1 2 0; do echo 0 0 $n > /sys/class/scsi_host/host6/scan; done; sleep 1; dmesg -C',
    ],
  ],
  'iscsi_initiator:128': [
    ['node1', 'dmesg -C'],
    ['node4', 'sleep 14; systemctl start firewalld; firewall-cmd --panic-on'],
  ],
  'iscsi_initiator:133': [['node4', 'firewall-cmd --panic-off; systemctl stop firewalld']],
  'reservations_fence_scsi:5': [['node2', 'dmesg -C']],
  // Nobody did this: the emulated node2 lost its connection under load, and these two steps never reached the target.
  'reservations_fence_scsi:34': [['node2', 'echo offline > /sys/block/sdc/device/state']],
  'reservations_fence_scsi:36': [['node2', 'echo running > /sys/block/sdc/device/state']],
  'reservations_fence_scsi:42': [['node4', 'mkdir /etc/rtslib-fb-target/pr']],
  'reservations_fence_scsi:48': [
    ['node1', START_COROSYNC],
    ['node2', `${START_COROSYNC}; sleep 10`],
  ],
  'reservations_fence_scsi:1': [
    ['node2', 'echo InitiatorName=iqn.2023-02.com.example:node2.init > /etc/iscsi/initiatorname.iscsi'],
    ['node2', "sed -i -E '/^#node.session.auth.[a-z]+ /s/#//' /etc/iscsi/iscsid.conf"],
    ['node2', 'iscsiadm -m discovery -t st -p 192.168.90.140 --login'],
  ],

  'filesystems:1': [
    ['node1', "systemctl stop lvmlockd; sed -i 's/use_lvmlockd = 1/use_lvmlockd = 0/' /etc/lvm/lvm.conf"],
    ['node1', 'wipefs -a /dev/sdc; parted -s /dev/sdb name 1 primary; pvcreate /dev/sda1 /dev/sdb1'],
    ['node1', 'vgcreate ha_vg /dev/sda1; lvcreate -y -L 500M -n ha_lv ha_vg; wipefs -a /dev/ha_vg/ha_lv; dmesg -C'],
  ],
  // The recorder interrupted dd and mkfs.gfs2 on its slow disk; here they were through by then. This leaves what they had left.
  'filesystems:61': [['node1', 'truncate -s 344M /mnt/data/big']],
  'filesystems:75': [['node1', `${MKFS_GFS2} -j4; timeout -s INT 1 ${MKFS_GFS2} -j40`]],
  'gfs2_single_node:1': [
    ['node4', 'vgcreate local_vg /dev/vdc; lvcreate -y -L 600M -n lv local_vg; mkdir -p /mnt/data'],
  ],
  'drbd:6': [
    ['node1', DRBD_RESOURCE],
    ['node2', DRBD_RESOURCE],
  ],

  'agents_filesystem:1': [
    ['node1', `umount -a -t xfs; vgchange -ay vg_ha_lvm vg_old; rm -rf ${COURSE_DIRECTORY}`],
    ['node1', `mkfs.xfs -f ${COURSE_LV}; mkfs.ext4 -F /dev/vg_old/lv_old; lvcreate -y -L 400M -n lv_raw vg_old`],
  ],
  'agents_filesystem:42': [['node1', `${MOUNT_COURSE_LV}; (cd ${COURSE_DIRECTORY}; trap '' TERM; exec sleep 1000) &`]],
  'agents_filesystem:44': [['node1', `${MOUNT_COURSE_LV}; (cd ${COURSE_DIRECTORY}; exec sleep 60) &`]],
  'agents_filesystem:46': [
    [
      'node1',
      `fuser -km ${COURSE_DIRECTORY}; mkdir ${COURSE_DIRECTORY}/sub; mount /dev/vg_old/lv_old ${COURSE_DIRECTORY}/sub`,
    ],
  ],
  'agents_filesystem:55': [['node1', MOUNT_COURSE_LV]],

  'nfs:1': [['node4', 'mkdir /mnt/data']],
  'agents_nfs:1': [
    ['node1', "parted -s /dev/sdc 'mklabel msdos' 'mkpart primary 0% 100%' 'set 1 lvm on'; vgcreate vg_nfs /dev/sdc1"],
    ['node1', 'lvcreate -l 100%FREE -n lv_nfs vg_nfs; mkfs.xfs /dev/vg_nfs/lv_nfs'],
    ['node1', 'mkdir -p /nfs-share /nfs_share02 /nfs_root /mnt/test_nfs; mount /dev/vg_nfs/lv_nfs /nfs-share'],
    // It had neither of these running.
    ['node1', 'systemctl stop ssh pcsd'],
    // The guest got this name service only after these recordings.
    ['node1', "sed -i 's/ myhostname//' /etc/nsswitch.conf"],
  ],
  'agents_nfs_systemd:1': [
    [
      'node1',
      'systemctl stop nfs-server rpcbind rpcbind.socket; rm /etc/init.d/nfs-kernel-server; systemctl daemon-reload',
    ],
    ['node1', 'mount /dev/vg_nfs/lv_nfs /nfs-share; rm -r /nfs-share/nfs_iscsi'],
  ],
  'agents_nfs_systemd:41': [
    [
      'node1',
      'rm -r /nfs-share/nfs_iscsi; ip addr del 192.168.90.250/24 dev eth1; systemctl stop rpcbind.socket rpcbind',
    ],
    ['node1', 'mv /lib/systemd/system/nfs-server.service /root; systemctl daemon-reload'],
  ],
  'agents_apache:1': [['node1', 'mv /root/nfs-server.service /lib/systemd/system; systemctl daemon-reload']],
};
