id: nfs-share
format: 10
title: An NFS share
world: after-shared
machines: [node1, node2, node3, node4]
goals:
  - id: share
    text: node4 can mount the share, finds hello, and can write.
    succeeds: node4# mount -t nfs 192.168.90.210:/share /mnt && test -f /mnt/hello && touch /mnt/new
promises:
  - served: 192.168.90.210
    keepsWrites: 192.168.90.210
    under: [power-off]
  - keepsGoals: all
    under: [restart]
