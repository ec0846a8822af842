# Another name, the mode as a number, a preferred port, and the old profile kept but switched off.
node1# lab answer predict fenced
node2# nmcli con mod bond0 +bond.options miimon=200
node2# reboot
# Precaution: the node has no link until its bond is up, which could get it fenced.
node1# pcs cluster stop
# Precaution: the old profile must not compete for eth1 at boot.
node1# nmcli con mod eth1 connection.autoconnect no
# Precaution: frees the address before the bond takes it.
node1# nmcli con down eth1
node1# nmcli con add type bond ifname uplink bond.options mode=1,primary=eth2 ipv4.method manual ipv4.addresses 192.168.90.110/24
node1# nmcli con add type bond-slave ifname eth1 master uplink
node1# nmcli con add type bond-slave ifname eth2 master uplink
# Precaution: doesn't rely on the port coming up by itself.
node1# nmcli con up bond-slave-eth1
node1# pcs cluster start --wait
