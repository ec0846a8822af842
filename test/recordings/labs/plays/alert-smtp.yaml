nodes: [node1, node2, node3, node4]
faults: [exam node-lost]
show:
  - grep -os "Node 'node3.example.com' is now 'lost'" /var/spool/mail/root | sort -u
wrong:
  not-started:
    faults: [exam node-lost]
    show:
      - grep -os "Node 'node3.example.com' is now 'lost'" /var/spool/mail/root | sort -u
      - mailq 2>&1 | grep -o root@localhost | sort -u | sed 's/^/queued for /'
    fails: mail
    says: they only wait in the queue while Postfix isn't running
    seen:
      1-exam-node-lost: ['node1: queued for root']
    unseen:
      1-exam-node-lost: [is now 'lost']
