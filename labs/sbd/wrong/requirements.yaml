- says: may not use the hypervisor
  from: wrong/hypervisor.sh
  fails: safe

- says: through the shared disk
  from: wrong/local-disk.sh
  fails: disk

- says: node1 must win a fence race
  replace:
    node1:5s;node2:0s: node1:0s;node2:5s
  fails: disk

- says: take at most 30 seconds
  replace:
    node1:5s: node1:40s
  fails: disk

- says: survives the loss of either node
  without: quorum device add
  fails: diskless

- says: It must be back within two minutes
  replace:
    watchdog-timeout=30: watchdog-timeout=150
  fails: isolated

- says: must rejoin by itself
  append: node1# pcs cluster disable --all
  fails: crash

- says: only after its fencing has finished
  replace:
    SBD_DELAY_START=45: SBD_DELAY_START=2
  fails: crash

- says: A node without quorum must not keep its resources
  append: node1# pcs property set no-quorum-policy=freeze
  fails: safe
