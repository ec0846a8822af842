kernels: true
nodes: [node1, node2, node3, node4]
faults:
  - node3# echo kept > /ha_sdc/note; sync
  - power-off node3
show:
  - vgs --noheadings -o vg_name,systemid
  - ls /dev/mapper | grep ha_lvm
  - cat /ha_sdc/note
wrong:
  mount-first:
    attempt: {replace: {fstype=xfs --group ha_sdc_group: fstype=xfs --group ha_sdc_group --before ha_lvm_sdc}}
    fails: group
    says: only a mandatory order makes one wait for the storage that it needs
    obstacle: In its one run, node1 was fenced during the set-up on a busy computer, so that was discarded. The mount failed on every node, as the card says.
    rigCorrected: At first node1 was fenced during the set-up.
