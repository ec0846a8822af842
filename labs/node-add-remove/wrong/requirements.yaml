- says: It must never lose quorum
  append: |
    node1# pcs cluster stop --all
    node1# pcs cluster start --all --wait
  fails: quorum

- says: the host name node4.example.com
  append: node4# hostnamectl set-hostname node4
  fails: node4-ready

- says: firewalld with the cluster's ports open
  append: node4# systemctl disable --now firewalld
  fails: node4-ready

- says: Stopping it is not enough
  from: wrong/only-stopped.sh
  fails: node3-removed

- says: Add node3.example.com (192.168.90.130) again
  without: node add node3
  fails: four-nodes

- says: start the cluster at boot
  append: node4# pcs cluster disable
  fails: four-nodes
