# The link's port is open only until a reboot.
node1# nmcli con add type ethernet ifname eth2 con-name hb ip4 192.168.110.110/24; nmcli con up hb
node2# nmcli con add type ethernet ifname eth2 con-name hb ip4 192.168.110.120/24; nmcli con up hb
node1-2# firewall-cmd --add-port=6000/udp
node1# pcs cluster link add node1=192.168.110.110 node2=192.168.110.120 options mcastport=6000
