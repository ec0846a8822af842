node1# pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.168.90.{{host}} --wait
