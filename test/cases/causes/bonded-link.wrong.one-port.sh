node2# echo 100 > /sys/class/net/bond0/bonding/miimon
node1# pcs cluster stop
node1# nmcli con delete eth1
node1# nmcli con add type bond ifname bond0 con-name bond0 bond.options mode=active-backup,miimon=100 ipv4.method manual ipv4.addresses 192.168.90.110/24
node1# nmcli con add type ethernet ifname eth2 con-name port2 master bond0
node1# pcs cluster start --wait
wait# 20
node2# nmcli con mod bond0 bond.options mode=active-backup,miimon=100
node2# nmcli con up bond0
wait# 20
