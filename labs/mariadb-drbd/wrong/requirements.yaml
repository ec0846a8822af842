- says: Mirror the nodes' /dev/sdd
  without: [pcs, drbdadm down]
  replace:
    node-id 0;: node-id 0; disk /dev/sdc;
  fails: mirror

- says: Install mariadb-server on the four nodes
  append: node4# dnf -y remove mariadb-server
  fails: service

- says: with a virtual IP
  append: node1# pcs resource group remove database db_vip
  fails: service

- says: on a shared disk
  without: [mkfs.xfs /dev/drbd2, mount /dev/drbd2]
  replace:
    vgcreate: drbdadm down resource2 && wipefs -a /dev/sdd && vgcreate
    /dev/sdb: /dev/sdd
  fails: power

- says: The cluster must activate the volume
  without: create db_lvm
  fails: volume

- says: before it starts MariaDB
  without: group add
  fails: volume
