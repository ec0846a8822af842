start:
  - on: node4
    run: vgcreate local_vg /dev/vdc; lvcreate -y -L 600M -n lv local_vg; mkdir -p /mnt/data
