nodes: [node1, node2, node3, node4]
checkAfter: [node1# pcs resource enable web-vip --wait]
faults: [exam node-lost]
references: {runs(IPaddr2 ip=192.168.10.250): node3}
show:
  - pcs dr config
  - curl -fsSm 3 192.168.10.250
wrong:
  waits-for-switch:
    patience: 60
    fails: takeover
    says: a disabled resource stays stopped
    seen:
      solved: ['node3: web-vip .*Stopped \(disabled\)']
    unseen:
      solved: [192.168.10.250]
