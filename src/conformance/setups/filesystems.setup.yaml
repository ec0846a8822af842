start:
  - on: node1
    run: systemctl stop lvmlockd; sed -i 's/use_lvmlockd = 1/use_lvmlockd = 0/' /etc/lvm/lvm.conf
  - on: node1
    run: wipefs -a /dev/sdc; parted -s /dev/sdb name 1 primary; pvcreate /dev/sda1 /dev/sdb1
  - on: node1
    run: vgcreate ha_vg /dev/sda1; lvcreate -y -L 500M -n ha_lv ha_vg; wipefs -a /dev/ha_vg/ha_lv; dmesg -C
before:
  # Stands in for an accident: the recorder interrupted dd on its slow disk.
  61:
    - on: node1
      run: truncate -s 344M /mnt/data/big
  # Stands in for an accident: the recorder interrupted mkfs.gfs2 on its slow disk.
  75:
    - on: node1
      run: mkfs.gfs2 -O -t ha_cluster_lab:gfs2disk /dev/ha_vg/ha_lv -j4; timeout -s INT 1 mkfs.gfs2 -O -t ha_cluster_lab:gfs2disk /dev/ha_vg/ha_lv -j40
