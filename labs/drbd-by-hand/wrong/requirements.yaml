- says: the firewall doesn't block the replication
  without: [firewall-cmd, wait-sync]
  fails: mirror

- says: On node1, make a file system on the mirror and write a file
  without: [node1# mount, echo hello, umount, drbdadm down]
  replace:
    cat /mnt/note: touch /mnt/note
  fails: copy

- says: write a file
  without: [echo hello, node2# umount, drbdadm down]
  fails: copy

- says: leave it mounted on node2
  without: node2# mount
  fails: copy

- says: Take the mirror down on both nodes
  without: node2# drbdadm down
  fails: removed
