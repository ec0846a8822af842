node1# ip addr add 192.168.110.110/24 dev eth2
node2# nmcli con add con-name hb type ethernet ifname eth2 ipv4.method manual ipv4.addresses 192.168.110.120/24 autoconnect no
node2# nmcli con up hb
node1# ping -c1 192.168.110.120
