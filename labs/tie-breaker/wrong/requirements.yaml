- says: the half with the lowest node ID keeps it
  from: wrong/other-node.sh
  fails: option

- says: into effect on all four nodes
  append: node4# pcs cluster stop
  fails: running

- says: have web running again
  append: node1# pcs resource disable web --wait
  fails: running

- says: a partition without quorum stops its resources
  append: node1# pcs property set no-quorum-policy=freeze
  fails: safe
