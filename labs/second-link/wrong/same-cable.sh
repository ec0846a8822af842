# Both links use eth1, so they fail together.
node1# lab answer predict node1
node1# nmcli con mod eth1 +ipv4.addresses 192.168.110.110/24 && nmcli con up eth1
node2# nmcli con mod eth1 +ipv4.addresses 192.168.110.120/24 && nmcli con up eth1
node1# pcs cluster link add node1=192.168.110.110 node2=192.168.110.120; sleep 5
