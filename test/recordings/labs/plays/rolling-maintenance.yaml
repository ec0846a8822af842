nodes: [node1, node2, node3]
faults: [power-off node2]
wrong:
  maintenance-mode:
    attempt:
      without: [node1# pcs node standby, node1# pcs cluster start, node1# pcs node unstandby --wait]
      append: |
        node1# pcs node maintenance && reboot
        node1# pcs cluster start --wait=120
    fails: service
    says: the website is neither moved nor started again
    unseen:
      solved: ['192.168.90.200']
    seen:
      solved: ['node1: rebooted']
