/** Partitions, file systems and DRBD. */
export const diskPages = `
fdisk 8 divide a disk, question by question
$ fdisk [options] device
$ fdisk -l [device...]
Nothing reaches the disk before w. Other machines that see the disk need partprobe afterwards.
g, o	a new GPT or DOS table
n, d	add or delete a partition
t	change its type: lvm, swap, linux
p	show the table
w, q	write and leave; leave without writing
> parted(8), sfdisk(8), partprobe(8)

sfdisk 8 divide a disk by a script
$ sfdisk [options] device
Each line of standard input is a partition: start, size and type, with commas between them. After a bad line nothing is written.
-d	print the table as such a script
-X gpt	the kind of table
% echo ',1G,lvm' | sfdisk -X gpt /dev/sdb

partprobe 8 have the kernel read partition tables anew
$ partprobe [-d] [-s] [devices...]
A partition that another machine has made on a shared disk is unknown here until then.
-s	list what was found

wipefs 8 show or erase the signatures on a device
$ wipefs [options] device...
-a	erase all: the file system, volume or table is gone
-n	only say what would be erased

xfs_repair 8 repair an XFS file system
$ xfs_repair [options] device
Unmount it on every machine first: xfs_repair sees only this one's mounts. Files that have lost their names go to lost+found.
-n	only look; status 1 where something is wrong
-L	throw away a log that no mount can replay

xfs_growfs 8 let a mounted XFS fill its device
$ xfs_growfs [-dnV] [-D size] mount-point
XFS doesn't shrink.

mkfs.ext4 8 make an ext4 file system
$ mkfs.ext4 [options] device [fs-size]
-L label	a name to mount it by
-m percent	the share that is kept for root
-F	don't ask before overwriting

e2fsck 8 check an ext2, ext3 or ext4 file system
$ e2fsck [-pnyf] device
-f	even if it seems clean
-n, -y	answer all questions with no, with yes

resize2fs 8 change the size of an ext file system
$ resize2fs [-fMP] device [size]
Without a size it fills the device. It grows while mounted; to shrink it, unmount it and run e2fsck -f first.

mkfs.gfs2 8 make a file system that several nodes mount at once
$ mkfs.gfs2 [options] device [block-count]
-t CLUSTER:NAME	CLUSTER must be the cluster_name of corosync.conf
-p lock_dlm	with cluster locks; lock_nolock is for one node alone
-j number	journals: one for each node that mounts it
-O	don't ask
% mkfs.gfs2 -j4 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
> gfs2_jadd(8), tunegfs2(8)

gfs2_jadd 8 add journals to a mounted GFS2
$ gfs2_jadd [options] mount-point
-j number	how many
-J megabytes	the size of each: 128 if not said

tunegfs2 8 show or change the superblock of a GFS2
$ tunegfs2 [options] device
-l	show it
-o locktable=CLUSTER:NAME	for another cluster; unmount it everywhere first

drbdadm 8 manage block devices that two machines mirror
$ drbdadm [options] command {all | resource...}
Resources are described in /etc/drbd.d/NAME.res, alike on both machines.
create-md	write the metadata, once on each machine
up, down	attach and connect; undo that
primary, secondary	only a primary can be mounted; the very first time it takes --force
status	roles, disks and the progress of a resync
adjust	apply a changed configuration
connect --discard-my-data	after a split brain, on the side that gives up its changes
> drbdsetup(8)

drbdsetup 8 ask DRBD's kernel module, without the configuration
$ drbdsetup command {argument...} [option...]
status -v -s	all states and counters
events2	each change as it happens
`;
