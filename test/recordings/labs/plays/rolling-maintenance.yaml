nodes: [node1, node2, node3]
faults: [power-off node2]
wrong:
  maintenance-mode:
    attempt:
      without: [node1# pcs node standby, node1# pcs cluster start, node1# pcs node unstandby --wait]
      append: |
        node1# pcs node maintenance; sleep 10
        node1# reboot
        node1# pcs cluster start --wait=120
    checkAfter: [node1# pcs node maintenance; sleep 10]
    show: ["grep -o 'Result of st[a-z]* operation for vip' /var/log/pacemaker/pacemaker.log | sort -u"]
    fails: service
    says: the website is not moved, and goes down with the node
    differedAtFirst: true
    seen:
      step-13: ['node1: 192.168.90.200']
      solved: ['node1: rebooted', 'node1: Result of start operation for vip', 'node[23]: Result of start operation for vip']
    unseen:
      solved: ['node1: Result of stop operation for vip']
