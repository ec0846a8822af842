nodes: [node1, node2]
checkAfter: [wait# 40, wait# 90]
wrong:
  no-fencing:
    rigCorrected: With the script's 10 s of failing fencing it is a race. The agent's last try failed in the solution's recording, and succeeded in a first run of this attempt. The fault now lasts 20 s.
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
