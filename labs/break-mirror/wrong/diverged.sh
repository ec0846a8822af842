# node1 took an order alone, so the replicas refuse to connect.
fault# {kind: cable, machine: node1, nic: eth2, plugged: false}
wait# 20
node1# echo sofa > /var/www/html/orders/1002; sync
fault# {kind: power, machine: node1, action: off}
wait# 60
fault# {kind: heal}
wait# 30
