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
    show:
      - ls /dev/mapper | grep ha_lvm
      - crm_failcount -q -G -r ha_fs_sdc | grep -x INFINITY
    differedAtFirst: true
    seen:
      solved: ['ha_fs_sdc .*Stopped', 'node1: INFINITY', 'node2: INFINITY', 'node3: INFINITY']
    unseen:
      solved: [ha_lvm_vg]
