kernels: true
nodes: [node1, node2, node3, node4]
faults:
  - node3# echo kept > /ha_sdc/note; sync
  - power-off node3
show:
  - vgs --noheadings -o vg_name,systemid
  - ls /dev/mapper | grep ha_lvm
  - cat /ha_sdc/note
