# The new link carries the traffic, and the old one is the spare.
node1# nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.110/24
node2# nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.120/24
node1# pcs cluster link add node1=192.168.110.110 node2=192.168.110.120 options linknumber=3 link_priority=10
node1# sleep 5
node1# lab answer predict node1
