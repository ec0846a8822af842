/** Pages of iSCSI and of what builds on it, in the short form that page.ts reads. */
export const iscsiPages = `targetcli 8 offer disks over iSCSI
$ targetcli [[PATH] COMMAND [PARAMETER]...]
A shell over the kernel's target: backstores hold the disks, iscsi the targets with their LUNs and who may use them (acls). Changes count at once. They outlast a boot only after saveconfig, or exit in the shell, and with target.service enabled.
% targetcli backstores/fileio create disk1 /srv/disk1.img 1G
% targetcli iscsi/ create iqn.2023-02.com.example:disks
% targetcli iscsi/iqn.2023-02.com.example:disks/tpg1/luns create /backstores/fileio/disk1
% targetcli iscsi/iqn.2023-02.com.example:disks/tpg1/acls create iqn.2023-02.com.example:node1
% targetcli saveconfig
> iscsiadm(8)

iscsiadm 8 use disks of other machines over iSCSI
$ iscsiadm -m discovery -t st -p ip[:port]
$ iscsiadm -m node [-T targetname] [-p ip[:port]] [-l|-u]
iscsid reads the initiator's name from /etc/iscsi/initiatorname.iscsi when it starts. Discovery copies /etc/iscsi/iscsid.conf into a record for each target. Exit status 21: nothing found; 24: no ACL, or wrong CHAP.
-m discovery	ask a machine for its targets
-m node -l	log in: the disks appear
-m node -u	log out
-m node -o update -n NAME -v VALUE	change records
-m session -P 3	what is connected, with its disks
-m session --rescan	look for new LUNs and new sizes
> targetcli(8)

lsscsi 8 list SCSI drives
$ lsscsi [OPTION]... [H:C:T:L]
-t	the target of each
-i	its name under /dev/disk/by-id
-s	its size

sg_persist 8 keys and reservations of a shared disk
$ sg_persist [OPTIONS] DEVICE
Initiators register keys with a disk, and one of them reserves it. Under type 5 only those with a key may write. Exit status 24 is a reservation conflict.
% sg_persist --in --read-keys /dev/sdb
% sg_persist --out --register --param-sark=0x1 /dev/sdb
% sg_persist --out --clear --param-rk=0x1 /dev/sdb
> fence_scsi(8)

fence_scsi 8 fence by taking a node's key from shared disks
$ fence_scsi -d DEVICES -n NODE -o on|off|status
on registers this machine's key: unfencing. off removes another node's, which runs on and can't write. Only the named disks are guarded. A target forgets its keys when it restarts, unless they were made with --aptpl.
% pcs stonith create scsi fence_scsi devices=/dev/disk/by-id/wwn-0x… pcmk_host_list="NODES" meta provides=unfencing
> sg_persist(8)

multipath 8 one device for several paths to a disk
$ multipath [-l|-ll|-f|-F] [DEVICE]
Log in at two portals, and use /dev/mapper/mpatha instead of either disk.
-ll	the maps and the states of their paths
-f, -F	remove one map, or all unused ones
% mpathconf --enable --with_multipathd y
> iscsiadm(8)`;
