node2# pcs cluster stop
node2# nmcli con mod bond0 bond.options mode=active-backup,miimon=100
node2# nmcli con up bond0
node2# pcs cluster start --wait
node1# pcs cluster stop
node1# nmcli con delete eth1
node1# nmcli con add type bond ifname bond0 con-name bond0 bond.options mode=active-backup,miimon=100 ipv4.method manual ipv4.addresses 192.168.90.101/24
node1# for port in eth1 eth2; do nmcli con add type ethernet ifname $port con-name bond0-$port master bond0; done
node1# pcs cluster start --wait
wait# 20
