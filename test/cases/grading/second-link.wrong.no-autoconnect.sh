# node2's profile does not come up at boot.
node1# nmcli con add con-name hb type ethernet ifname eth2 ip4 192.168.110.110/24; nmcli con up hb
node2# nmcli con add con-name hb type ethernet ifname eth2 ip4 192.168.110.120/24 autoconnect no; nmcli con up hb
node1# pcs cluster link add node1=192.168.110.110 node2=192.168.110.120
