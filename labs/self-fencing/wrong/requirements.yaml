- says: now and after a reboot
  append: node2# systemctl disable sbd
  fails: sbd

- says: Let the other nodes assume that a lost node has reset itself
  without: stonith-watchdog-timeout
  fails: trust

- says: only after its watchdog has expired
  replace:
    timeout=10: timeout=5 --force
  fails: trust

- says: web must be back within 60 seconds
  replace:
    timeout=10: timeout=70
  fails: isolated

- says: Have all nodes online
  append: node2# pcs cluster stop
  fails: service

- says: Leave fencing enabled
  append: node1# pcs property set stonith-enabled=false
  fails: trust

- says: A node without quorum must not keep its resources
  append: node1# pcs property set no-quorum-policy=freeze
  fails: safe
