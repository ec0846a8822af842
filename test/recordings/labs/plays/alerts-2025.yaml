nodes: [node1, node2, node3]
faults: [power-off node3]
show:
  - grep -os "Node 'node3.example.com' is now 'lost'" /var/spool/mail/root | sort -u | sed 's/^/mail /'
  - grep -os "Node 'node3.example.com' is now 'lost'" /var/log/pcmk_alert_file.log | sort -u | sed 's/^/file /'
wrong:
  one-node:
    attempt: {without: [node2# install, node3# install]}
    faults: [power-off node3]
    fails: mail
    says: the CIB holds only the path, and each node runs its own copy
    seen:
      1-power-off-node3: ['node1: mail Node', 'node1: file Node']
    unseen:
      1-power-off-node3: ['node2: (mail|file) Node']
