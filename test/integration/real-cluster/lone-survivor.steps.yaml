- checkpoint: start
  from: start
- checkpoint: confirmed-while-alive
  do:
    - run: {machine: node2, command: pcs stonith confirm node1 --force}
    - wait: 20
- checkpoint: confirmed
  from: start
  do:
    - run: {machine: host, command: virsh destroy node1}
    - run: {machine: node2, command: pcs quorum unblock --force}
    - run: {machine: node2, command: pcs stonith confirm node1 --force}
    - wait: 20
- checkpoint: rebooted
  do:
    - reboot: node2
    - wait: 60
- checkpoint: unblocked
  do:
    - run: {machine: node2, command: pcs quorum unblock --force}
    - wait: 30
- checkpoint: other-boots-alone
  do:
    - powerOn: node1
    - wait: 45
- checkpoint: reunited
  do:
    - fault: {kind: heal}
    - wait: 35
    - run: {machine: node2, command: stonith_admin -l node1}
