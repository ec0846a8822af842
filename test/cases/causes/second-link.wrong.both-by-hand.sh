node1# ip addr add 192.168.110.110/24 dev eth2; ip link set eth2 up
node2# ip addr add 192.168.110.120/24 dev eth2; ip link set eth2 up
node1# pcs cluster link add node1=192.168.110.110 node2=192.168.110.120
wait# 20
