node1# nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.110/24
node2# nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.120/24
node1# pcs cluster link add node1=192.168.110.120 node2=192.168.110.110
wait# 20
