kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults:
  - exam standby
  - power-off node3
# The stress test's killed mount: what stands on it dies too. The simulated probe never ends there, since its client waits.
epilogue: |
  node3[900]$ for resource in vdo_notify vdo_vip vdo_export vdo_nfsd vdo_fs; do crm_resource --force-stop -r $resource; done
  !sleep 120
  !checkpoint look-5 node1,node2,node3,node4 bash /root/probe.sh
show:
  - exportfs | xargs -r
  - findmnt -no SOURCE /mnt/vdo
  - grep -so abcdefghijklmnopqrstuvwxyz /mnt/vdo/exam
corrected: In a first attempt, `nfsnotify` didn't start and `nfsserver` didn't stop on Debian, and nodes were fenced in turn. Only the stand-ins have changed since.
differs:
  reason: >-
    The standby and the power cut agree. After a killed mount, which no test compares, the real group recovered in its one trial, where the mount's monitor failed first.
    In the simulator, the export and the address stay stopped. The cause wasn't found.
  lines: []
wrong:
  address-first:
    faults: [exam standby]
    fails: group
    says: get errors instead of waiting
