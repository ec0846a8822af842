node1# useradd op{{number}}
node2# useradd op{{number}}
node2# lab answer address 192.168.90.120
node1# rm /root/order.txt
