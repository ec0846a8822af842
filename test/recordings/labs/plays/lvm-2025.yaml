kernels: true
nodes: [node1, node2, node3, node4]
faults:
  - node3# echo kept > /mnt/ha_sdc_lvm/note; sync
  - power-off node3
  # The group returns to node3, so only this shows that another node can take the volume.
  - node1# pcs node standby node3.example.com --wait=120
  - repair
show:
  - vgs --noheadings -o vg_name,systemid
  - ls /dev/mapper | grep ha_lvm
  - cat /mnt/ha_sdc_lvm/note /home/lvm_directory/notes.txt
wrong:
  unknown-disk:
    attempt: {without: node2# lvmdevices}
    faults: [node1# pcs node standby node1.example.com node3.example.com, wait# 40, look]
    fails: volume
    says: each node's LVM uses only the disks in its own devices file
    seen:
      look-3: ['node2: vg_ha_lvm node2', 'sdc_lvm .*Stopped']
    unseen:
      look-3: ['node2: ha_lvm_vg_sdc']
