- checkpoint: start
  from: start
- checkpoint: emptied-without-checking
  do:
    - run: {machine: node1, command: pcs node standby node1 --wait}
- checkpoint: solved
  from: solution.sh
  # Nothing prefers either node for web. Unlike the recorded cluster, the lab's keeps its fence device on node3.
  differs:
    node2: rebooted members=3 quorate=Yes 192.168.90.200
    node3: rebooted members=3 quorate=Yes
  do:
    - wait: 10
- checkpoint: one-node-out
  do:
    - run: {machine: node1, command: crm_resource -r web --locate -Q | grep -qx node1 || pcs resource move web node1}
    - reboot: node3
    - wait: 25
    - run: {machine: node2, command: pcs cluster stop}
- checkpoint: two-nodes-out
  do:
    - reboot: node2
    - wait: 30
