# Another disk.
node4# targetcli backstores/fileio create shared /var/lib/iscsi_disks/shared.img 1G
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/shared
node4# targetcli saveconfig
node1-4# iscsiadm -m session --rescan
node4# lsblk -f
node4# pcs stonith update-scsi-devices $(pcs stonith config | awk '/type=fence_scsi/ {print $2}') add /dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdg)
node4# parted --script /dev/sdg mklabel gpt mkpart primary 0% 100% set 1 lvm on
node4# pvcreate /dev/sdg1
node1-3# partprobe /dev/sdg
node1-3# lvmdevices --adddev /dev/sdg1
# Locking.
node1-4# dnf -y --enablerepo=resilientstorage install gfs2-utils dlm lvm2-lockd
node1-4# sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 1/' /etc/lvm/lvm.conf
node4# pcs property set no-quorum-policy=freeze
node4# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
node4# pcs resource create lvmlockd-gfs2 ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking
node4# pcs resource clone gfs2_locking meta interleave=true --wait
node4# for volume in $(pcs resource status | awk '/LVM-activate/ {print $2}'); do pcs constraint order start gfs2_locking-clone then $volume kind=Optional; done
# The file system.
node4# vgcreate --shared vg_gfs2 /dev/sdg1
node4# lvcreate --activate sy -l 100%FREE -n lv_gfs2 vg_gfs2
node4# mkfs.gfs2 -O -j4 -p lock_dlm -t $(crm_attribute -Gq -n cluster-name):gfs2disk /dev/vg_gfs2/lv_gfs2
node4# pcs resource create gfs2_lv LVM-activate lvname=lv_gfs2 vgname=vg_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg
node4# pcs resource clone gfs2_vg meta interleave=true
node4# pcs constraint order start gfs2_locking-clone then gfs2_vg-clone
node4# pcs constraint colocation add gfs2_vg-clone with gfs2_locking-clone
node4# pcs resource create gfs2_fs Filesystem device=/dev/vg_gfs2/lv_gfs2 directory=/gfs2-share fstype=gfs2 options=noatime op monitor interval=10s on-fail=fence --group gfs2_vg --wait
node4# echo hello > /gfs2-share/note
node1# cat /gfs2-share/note
# Quorum options.
node4# pcs cluster stop --all
node4# pcs quorum update auto_tie_breaker=1 last_man_standing=1 last_man_standing_window=10000 wait_for_all=1
node4# pcs cluster start --all --wait
node4# crm_resource --wait
node4# corosync-quorumtool | grep Flags
node4# pcs status
