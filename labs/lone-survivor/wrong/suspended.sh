# A paused machine carries on where it was, with the disk mounted.
node2# lab answer predict both
host# virsh suspend node1
node2# pcs stonith confirm node1 --force; sleep 10
node2# reboot
node2# pcs quorum unblock --force; sleep 5
