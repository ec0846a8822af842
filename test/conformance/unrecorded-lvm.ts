const onNode1 = (...commands: string[]) => commands.map((command) => ['node1', command] as const);

const WAIT = 'crm_resource --wait --timeout=60';
const NEW_FILE = 'cibadmin --empty > /root/cib.xml';
const PUSH =
  'for part in resources constraints; do CIB_file=/root/cib.xml cibadmin -Q -o $part | cibadmin --replace -o $part -p; done';
const lockd = (value: number) => `sed -i -E 's/^(\\s*)use_lvmlockd = ./\\1use_lvmlockd = ${value}/' /etc/lvm/lvm.conf`;

const COROSYNC_CONF = `totem {\nversion: 2\ncluster_name: ha_cluster_lab\ntoken: 10000\n}
nodelist {\nnode {\nring0_addr: node1.example.com\nname: node1.example.com\nnodeid: 1\n}\n}
quorum {\nprovider: corosync_votequorum\n}`;

/** A fence agent that says yes to everything. */
const FENCE_AGENT = `#!/bin/bash
[[ "\${*:-$(cat)}" == *metadata* ]] || exit 0
echo '<resource-agent name="fence_dummy_lab"><parameters/><actions><action name="off"/><action name="reboot"/><action name="monitor"/></actions></resource-agent>'`;

/** The part of `UNRECORDED` that is about LVM, the DLM, and the one-node cluster that ran their agents. */
export const UNRECORDED_LVM: Readonly<Record<string, readonly (readonly [machine: string, command: string])[]>> = {
  'lvm_systemid_foreign:1': [
    // node2's reports show none of the PVs that node1 has on the LUNs meanwhile.
    ['node2', `echo 'devices { global_filter = "r|/sd|" }' > /etc/lvm/lvmlocal.conf`],
    // An earlier attempt has left its ext4 in the first extents.
    ['node2', 'parted -s /dev/vdb mklabel gpt mkpart a 0% 50% mkpart b 50% 100%'],
    ['node2', 'vgcreate old /dev/vdb1; lvcreate -L 200M old; mkfs.ext4 /dev/old/lvol0; vgremove -y old'],
  ],
  'dlm_lvmlockd_gfs2:1': [
    ...onNode1(
      `systemctl stop lvmlockd; ${lockd(0)}; umount /mnt/data; vgremove -y ha_vg; wipefs -a /dev/sd[ab]1 /dev/sdc; ${lockd(1)}`,
    ),
    [
      'node2',
      `rm /etc/lvm/lvmlocal.conf; wipefs -a /dev/vdb[12]; partprobe; sed -i 's/# use_lvmlockd/use_lvmlockd/' /etc/lvm/lvm.conf; ${lockd(1)}`,
    ],
  ],
  // Nobody did this: the gfs2_jadd that hung in the emulation kept the file system open on node1, as a second mount does.
  'dlm_lvmlockd_gfs2:43': onNode1('mount --bind /mnt/gfs2 /media'),

  'cluster_lvm:1': onNode1(
    `echo '${COROSYNC_CONF}' > /etc/corosync/corosync.conf; systemctl start corosync pacemaker; sleep 30`,
    `crm_attribute -n stonith-enabled -v false; ${NEW_FILE}`,
  ),
  'cluster_lvm:17': onNode1(
    'vgchange -y --systemid "" vg_old; vgchange -ay vg_old; lvcreate -y -l 100%FREE -n lv_httpd vg_httpd; vgchange -an vg_ha_lvm vg_httpd vg_nfs',
    PUSH,
    WAIT,
  ),
  'agents_services:1': onNode1(
    NEW_FILE,
    PUSH,
    WAIT,
    'crm_resource --cleanup; crm_attribute -n maintenance-mode -v true',
  ),
  'agents_services:6': onNode1(lockd(0)),
  'agents_services:13': onNode1('mkdir -p /srv/mysql'),
  'agents_services:23': onNode1('mkdir -p /var/lib/pgsql/data; chown -R postgres: /var/lib/pgsql'),
  'cluster_gfs2:1': onNode1(
    `cat > /usr/sbin/fence_dummy_lab <<'END'\n${FENCE_AGENT}\nEND`,
    `chmod 755 /usr/sbin/fence_dummy_lab; ${NEW_FILE}`,
  ),
  'cluster_gfs2:5': onNode1(
    'crm_attribute -n stonith-enabled -v true; crm_attribute -n no-quorum-policy -v freeze',
    PUSH,
    `crm_attribute -n maintenance-mode -v false; ${WAIT}`,
  ),
  'cluster_gfs2:9': onNode1(
    // What a scenario that was broken off has left active.
    'umount -a -t xfs; vgchange -an; vgchange -ay vg_old vg_ha_lvm vg_httpd vg_nfs; vgchange -an vg_ha_lvm; mount /dev/vg_nfs/lv_nfs /mnt',
    'parted -s /dev/sde mklabel gpt mkpart primary 0% 100% set 1 lvm on; pvcreate /dev/sde1',
  ),
  'cluster_gfs2:17': onNode1(PUSH, WAIT),
};
