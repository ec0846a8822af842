kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults:
  - exam standby
  - power-off node3
  # The stress test's killed mount: what stands on it dies too. The monitors are held back, so that either can be the first to notice.
  - node4# umount /mnt/vdo
  - &hold node3# pcs resource unmanage --monitor vdo_group; pcs resource manage vdo_group; sleep 5
  - &kill node3# for resource in vdo_notify vdo_vip vdo_export vdo_nfsd vdo_fs; do crm_resource --force-stop -r $resource; done
  - node3# pcs resource manage --monitor vdo_fs; sleep 10; crm_resource --wait
  - &release node3# pcs resource manage --monitor vdo_group; sleep 10; crm_resource --wait
  - look
  - *hold
  - *kill
  - node3# pcs resource manage --monitor vdo_export; sleep 10; crm_resource --wait
  - *release
  - look
show:
  - exportfs | xargs -r
  - findmnt -no SOURCE /mnt/vdo
  - grep -so abcdefghijklmnopqrstuvwxyz /mnt/vdo/exam
differedAtFirst: true
caveat: After a killed mount two monitors race, and real nodes may go the other way than the simulator. Both orders are played, and the lab warns of the one that leaves the export stopped.
wrong:
  address-first:
    # Whether a client's request meets the gap in a failover is a race, so the gap is then held open.
    faults: [exam standby, node3# pcs resource disable vdo_export; crm_resource --wait, look]
    show:
      - grep -so abcdefghijklmnopqrstuvwxyz /mnt/vdo/exam
      - findmnt -nt nfs4 > /dev/null && touch /mnt/vdo/late 2>&1 | grep -o 'Stale file handle'
    fails: group
    says: get errors instead of waiting
    seen:
      1-exam-standby: ['vdo_export .*Started node3']
    unseen:
      1-exam-standby: [abcdefghijklmnopqrstuvwxyz]
    differedAtFirst: true
    differs:
      reason: >-
        The simulator is kinder. The real client met the gap in the failover, and its writes failed with `Permission denied` from then on, while the simulated one lost nothing.
        With the gap held open, only the simulated client reported a stale file handle.
      lines:
        - '1-exam-standby: simulated node4: abcdefghijklmnopqrstuvwxyz'
        - 'look-3: simulated node4: Stale file handle'
