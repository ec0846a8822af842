start:
  - on: node1
    run: umount -a -t xfs; vgchange -ay vg_ha_lvm vg_old; rm -rf /home/lvm_directory
  - on: node1
    run: mkfs.xfs -f /dev/vg_ha_lvm/lv_ha_lvm; mkfs.ext4 -F /dev/vg_old/lv_old; lvcreate -y -L 400M -n lv_raw vg_old
before:
  42:
    - on: node1
      run: mount /dev/vg_ha_lvm/lv_ha_lvm /home/lvm_directory; (cd /home/lvm_directory; trap '' TERM; exec sleep 1000) &
  44:
    - on: node1
      run: mount /dev/vg_ha_lvm/lv_ha_lvm /home/lvm_directory; (cd /home/lvm_directory; exec sleep 60) &
  46:
    - on: node1
      run: fuser -km /home/lvm_directory; mkdir /home/lvm_directory/sub; mount /dev/vg_old/lv_old /home/lvm_directory/sub
  55:
    - on: node1
      run: mount /dev/vg_ha_lvm/lv_ha_lvm /home/lvm_directory
