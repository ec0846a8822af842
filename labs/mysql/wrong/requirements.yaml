- says: open their firewalls for it
  append: node2# firewall-cmd --permanent --remove-service=mysql
  fails: second

- says: The server must listen only on 192.168.90.210
  without: node2# printf
  fails: second

- says: only the cluster may start it
  append: node3# systemctl enable mysqld
  fails: prepared

- says: the virtual IP 192.168.90.210/24
  replace:
    cidr_netmask=24: cidr_netmask=32
  fails: address

- says: prefer node3.example.com
  replace:
    =50: =100
  fails: address

- says: stay away from the nodes without MySQL
  replace:
    ' node4.example.com': ''
  fails: nowhere

- says: always on the node that has the address
  without: constraint colocation
  fails: service

- says: only after the address is up
  without: constraint order
  fails: service
