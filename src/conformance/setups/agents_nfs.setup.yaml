# The guest ran neither ssh nor pcsd, and got the myhostname name service only after this recording.
start:
  - on: node1
    run: parted -s /dev/sdc 'mklabel msdos' 'mkpart primary 0% 100%' 'set 1 lvm on'; vgcreate vg_nfs /dev/sdc1
  - on: node1
    run: lvcreate -l 100%FREE -n lv_nfs vg_nfs; mkfs.xfs /dev/vg_nfs/lv_nfs
  - on: node1
    run: mkdir -p /nfs-share /nfs_share02 /nfs_root /mnt/test_nfs; mount /dev/vg_nfs/lv_nfs /nfs-share
  - on: node1
    run: systemctl stop ssh pcsd
  - on: node1
    run: sed -i 's/ myhostname//' /etc/nsswitch.conf
