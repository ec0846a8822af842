# The link has the number 5, a port of its own and the higher priority.
node1# nmcli con add con-name hb type ethernet ifname eth2 ip4 192.168.110.110/24; nmcli con up hb
node2# nmcli con add con-name hb type ethernet ifname eth2 ip4 192.168.110.120/24; nmcli con up hb
node1-2# firewall-cmd --permanent --add-port=6000/udp; firewall-cmd --reload
node1# pcs cluster link add node1=192.168.110.110 node2=192.168.110.120 options linknumber=5 mcastport=6000 link_priority=10
