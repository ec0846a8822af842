- says: Mirror the nodes' /dev/sdd
  without: [pcs, drbdadm down]
  replace:
    node-id 0;: node-id 0; disk /dev/sdb;
  fails: mirror

- says: keep the resources off the nodes without one
  replace:
    'on node4.example.com { address 192.168.90.140:7789; node-id 3; }': ''
    ' node4.example.com; }': '; }'
  fails: weaknesses

- says: on the nodes that have a copy
  replace:
    node{1..4}; do ssh $n dnf: node{1..3}; do ssh $n dnf
  fails: power

- says: so that other machines can connect
  without: listen_addresses
  fails: database

- says: promote it on one node, and then mount it there
  without: constraint order
  fails: mounted

- says: and then the virtual IP
  replace:
    243 --group database: 243 --group database --before pgsql
  fails: database

- says: On the node with the mount
  append: |
    node1# pcs resource group remove database pgsql-vip
    node1# pcs constraint order database then pgsql-vip
  fails: database
