about: "`/etc/exports`, and what a client can then do."
nodes: [node1, node2]
kernels: true
files:
  /root/good: |
    /srv/share 192.168.90.0/24(rw,sync,no_root_squash,no_subtree_check)
setup: |
  real: node1,node2$ systemctl unmask rpcbind.socket; systemctl start rpcbind rpc-statd; printf '[nfsd]\ngrace-time=10\nlease-time=10\n' > /etc/nfs.conf.d/grace.conf
  node1$ mkdir -p /srv/share /srv/other; : > /etc/exports; systemctl start nfs-server
  !sleep 12
before: |
  node1$ cp /root/good /etc/exports
reset: |
  node2$ umount /mnt
  node1$ : > /etc/exports; rm -rf /etc/exports.d /srv/share/*; exportfs -ra; exportfs -f; systemctl reset-failed; systemctl start nfs-server
looks:
  apply: {on: node1, run: exportfs -ra}
  add: {on: node1, run: exportfs -a}
  restart: {on: node1, run: systemctl restart nfs-server, read: {status: {status: true}}}
  table: {on: node1, run: exportfs -v}
  client:
    on: node2
    limit: 15
    run: mount -t nfs 192.168.90.110:/srv/share /mnt && mkdir /mnt/new && echo written
rows:
  unchanged:
    steps: |
      node1$ true
    looks: [apply, table, client]
  not-applied:
    steps: |
      node1$ true
    looks: [table, client]
  space-before-options:
    steps: |
      node1$ sed -i 's/(/ (/' /etc/exports
    looks: [apply, table, client]
  only-path:
    steps: |
      node1$ sed -i 's/ .*//' /etc/exports
    looks: [apply, table, client]
  root-squashed:
    steps: |
      node1$ sed -i 's/no_root_squash,//' /etc/exports
    looks: [apply, table, client]
  fsid-zero:
    steps: |
      node1$ sed -i 's/sync/sync,fsid=0/' /etc/exports
    looks: [apply, table, client]
  network-without-prefix:
    steps: |
      node1$ sed -i 's/.24//' /etc/exports
    looks: [apply, table, client]
  network-wildcard:
    steps: |
      node1$ sed -i 's/0.24/*/' /etc/exports
    looks: [apply, table, client]
  clients-share-options:
    steps: |
      node1$ sed -i 's/192.*24/node2 node3/' /etc/exports
    looks: [apply, table, client]
  bad-line-restarted:
    steps: |
      node1$ sed -i '1i /srv/other *(rx)' /etc/exports
    looks: [restart, table]
  removed-and-added:
    steps: |
      node1$ exportfs -a
      node1$ sed -i 's/share/other/' /etc/exports
    looks: [add, table, client]
