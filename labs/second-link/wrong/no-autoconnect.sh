# node1's profile is saved, but is not activated at boot.
node1# nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.110/24
node2# nmcli con add type ethernet ifname eth2 con-name heartbeat ipv4.method manual ipv4.addresses 192.168.110.120/24
node1# pcs cluster link add node1=192.168.110.110 node2=192.168.110.120; sleep 5
node1# lab answer predict node1
node1# nmcli con modify heartbeat connection.autoconnect no
