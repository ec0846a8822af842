# The address lacks a digit.
node1# pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90
node1# pcs property set stonith-enabled=false
node1# pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.168.90.20
