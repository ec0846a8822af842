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
rigCorrected: At first `nfsnotify` didn't start and `nfsserver` didn't stop on Debian, and nodes were fenced in turn.
differs:
  reason: >-
    After a killed mount, the monitors race. On the real nodes the mount's failed first, and the group recovered, as the simulated one does in that order.
    In the simulator the export's fails first, and its restart finds no directory, for which the real agent gives the same fatal status.
  lines:
    - 'look-5: real node1: vdo_export (ocf:heartbeat:exportfs): Started node3.example.com'
    - 'look-5: real node1: vdo_vip (ocf:heartbeat:IPaddr2): Started node3.example.com'
    - 'look-5: real node1: vdo_notify (ocf:heartbeat:nfsnotify): Started node3.example.com'
    - 'look-5: real node2: vdo_export (ocf:heartbeat:exportfs): Started node3.example.com'
    - 'look-5: real node2: vdo_vip (ocf:heartbeat:IPaddr2): Started node3.example.com'
    - 'look-5: real node2: vdo_notify (ocf:heartbeat:nfsnotify): Started node3.example.com'
    - 'look-5: real node3: vdo_export (ocf:heartbeat:exportfs): Started node3.example.com'
    - 'look-5: real node3: vdo_vip (ocf:heartbeat:IPaddr2): Started node3.example.com'
    - 'look-5: real node3: vdo_notify (ocf:heartbeat:nfsnotify): Started node3.example.com'
    - 'look-5: real node3: 192.168.90.250/24'
    - 'look-5: real node3: /nfs-vdo/export 192.168.90.0/24'
    - 'look-5: real node4: abcdefghijklmnopqrstuvwxyz'
    - 'look-5: simulated node1: vdo_export (ocf:heartbeat:exportfs): Stopped'
    - 'look-5: simulated node1: vdo_vip (ocf:heartbeat:IPaddr2): Stopped'
    - 'look-5: simulated node1: vdo_notify (ocf:heartbeat:nfsnotify): Stopped'
    - 'look-5: simulated node2: vdo_export (ocf:heartbeat:exportfs): Stopped'
    - 'look-5: simulated node2: vdo_vip (ocf:heartbeat:IPaddr2): Stopped'
    - 'look-5: simulated node2: vdo_notify (ocf:heartbeat:nfsnotify): Stopped'
    - 'look-5: simulated node3: vdo_export (ocf:heartbeat:exportfs): Stopped'
    - 'look-5: simulated node3: vdo_vip (ocf:heartbeat:IPaddr2): Stopped'
    - 'look-5: simulated node3: vdo_notify (ocf:heartbeat:nfsnotify): Stopped'
wrong:
  address-first:
    # Whether a client's request meets the gap in a failover is a race, so the gap is then held open.
    faults: [exam standby, node3# pcs resource disable vdo_export; crm_resource --wait, look]
    show:
      - grep -so abcdefghijklmnopqrstuvwxyz /mnt/vdo/exam
      - findmnt -nt nfs4 > /dev/null && touch /mnt/vdo/late 2>&1 | grep -o 'Stale file handle'
    fails: group
    says: get errors instead of waiting
