- says: On all four nodes
  without: node2#
  fails: everywhere

- says: with the password readworld
  replace:
    readworld: centos
  fails: account

- says: let it connect to the cluster
  append: node3# gpasswd -d cluster-monitor haclient
  fails: everywhere

- says: the whole configuration and status
  replace:
    /cib: /cib/configuration
  fails: reads

- says: the cluster refuses every change
  without: acl enable
  fails: refused

- says: web must keep running under the cluster's control
  append: node4# pcs resource unmanage web
  fails: service

- says: and a login shell
  append: node2# usermod -s /sbin/nologin cluster-monitor
  fails: everywhere

- says: a login shell
  append: node4# usermod -s /sbin/nologin cluster-monitor
  fails: account
