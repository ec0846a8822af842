start:
  - on: node1
    run: systemctl stop lvmlockd; sed -i -E 's/^(\s*)use_lvmlockd = ./\1use_lvmlockd = 0/' /etc/lvm/lvm.conf; umount /mnt/data; vgremove -y ha_vg; wipefs -a /dev/sd[ab]1 /dev/sdc; sed -i -E 's/^(\s*)use_lvmlockd = ./\1use_lvmlockd = 1/' /etc/lvm/lvm.conf
  - on: node2
    run: rm /etc/lvm/lvmlocal.conf; wipefs -a /dev/vdb[12]; partprobe; sed -i 's/# use_lvmlockd/use_lvmlockd/' /etc/lvm/lvm.conf; sed -i -E 's/^(\s*)use_lvmlockd = ./\1use_lvmlockd = 1/' /etc/lvm/lvm.conf
before:
  # Stands in for an accident: gfs2_jadd hung under emulation and kept the file system busy, as a second mount does.
  43:
    - on: node1
      run: mount --bind /mnt/gfs2 /media
