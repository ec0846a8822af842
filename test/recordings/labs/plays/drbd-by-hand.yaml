kernels: true
nodes: [node1, node2]
checkAfter:
  - node1# echo hello > /mnt/note
  - node2# cat /mnt/note
show:
  - drbdadm role resource0 | cut -d/ -f1
  - drbdadm dstate resource0
  - findmnt -no SOURCE,FSTYPE /mnt
  - cat /mnt/note
wrong:
  one-side:
    checkAfter: [node2# cat /mnt/note]
    fails: removed
    says: one node still has its DRBD device
    seen: {solved: ['node1: Secondary']}
    unseen: {solved: ['node2: (Primary|Secondary)']}
    differs:
      reason: With DRBD 8.4, `drbdadm dstate` prints the stored state of a resource that is down.
      lines: ['solved: real node2: Consistent']
