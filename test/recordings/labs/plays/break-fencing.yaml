nodes: [node1, node2]
checkAfter: [wait# 40, wait# 90]
wrong:
  no-fencing:
    faults:
      # The quorum device's service would restart corosync.
      - node1# systemctl stop corosync-qdevice; pkill -KILL -x corosync
      - wait# 60
      - look
    fails: repaired
    says: if that node is alive, the service can run twice
    seen:
      look-3: ['node1: 192.168.90.200', 'node2: 192.168.90.200']
