node1# nmcli con add type ethernet ifname eth2 con-name hb ipv4.method manual ipv4.addresses 192.168.110.110/24
node2# nmcli con add type ethernet ifname eth2 con-name hb2 ipv4.method manual ipv4.addresses 192.168.101.120/24
node2# nmcli con up hb2
node2# pcs cluster link add 192.168.110.110 192.168.110.120
node2# pcs cluster link add node1=192.168.110.110 node2=192.168.110.120
