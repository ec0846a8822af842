nodes: [node1, node2]
checkAfter: [wait# 40, wait# 90]
wrong:
  no-fencing:
    differedAtFirst: true
    caveat: With the script's 10 s of failing fencing, the real agent's last try may fail or succeed. This attempt is played with 20 s.
    attempt:
      from: wrong/no-fencing.sh
      replace: {'10': '20'}
    faults:
      # The quorum device's service would restart corosync.
      - node1# systemctl stop corosync-qdevice; pkill -KILL -x corosync
      - wait# 60
      - look
    fails: repaired
    says: if that node is alive, the service can run twice
    seen:
      look-3: ['node1: 192.168.90.200', 'node2: 192.168.90.200']
