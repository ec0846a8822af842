- says: a quorum device that starts at boot
  replace:
    --enable --start: --start
  fails: provider

- says: that both nodes can reach
  append: qdevice# iptables -I INPUT -p tcp --dport 5403 -j REJECT
  fails: provider

- says: the algorithm that chooses one of two equal halves
  replace:
    ffsplit: lms
  fails: vote

- says: also after a reboot
  append: node2# systemctl disable corosync-qdevice
  fails: vote

- says: a node without quorum stops its resources
  append: node1# pcs property set no-quorum-policy=freeze
  fails: safe
