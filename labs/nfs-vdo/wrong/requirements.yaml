- says: at least 2 GiB
  replace:
    2G: 1G
  fails: volume

- says: permanently
  without: saveconfig
  fails: volume

- says: serve NFS through its firewall
  from: wrong/only-node4-admitted.sh
  fails: group

- says: Only the cluster may start the server
  append: node1# systemctl enable nfs-server
  fails: group

- says: which prefers node3.example.com
  append: node3# pcs constraint location vdo_group prefers node1.example.com=100
  fails: group

- says: In a safe order
  replace:
    cidr_netmask=24: cidr_netmask=24 --before vdo_export
  fails: group

- says: with its client records on that volume
  replace:
    /nfs-vdo/nfsinfo: /srv/nfsinfo
  fails: group

- says: to 192.168.90.0/24 only
  replace:
    192.168.90.0/24: 192.168.0.0/16
  fails: group

- says: writable by root with its full privileges
  from: wrong/root-squashed.sh
  fails: client

- says: notify the clients after a failover
  without: nfsnotify
  fails: group

- says: mount the export from the virtual IP
  replace:
    192.168.90.250:/: 192.168.90.130:/
  fails: client
