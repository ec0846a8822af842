kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults:
  - exam standby
  - power-off node3
  # The stress test's killed mount: what stands on it dies too.
  - node3# for resource in vdo_notify vdo_vip vdo_export vdo_nfsd vdo_fs; do crm_resource --force-stop -r $resource; done
  - wait# 120
  - look
show:
  - exportfs | xargs -r
  - findmnt -no SOURCE /mnt/vdo
  - grep -so abcdefghijklmnopqrstuvwxyz /mnt/vdo/exam
wrong:
  address-first:
    faults: [exam standby]
    fails: group
    says: get errors instead of waiting
