node1# useradd op{{number}}
node1# lab answer address 192.168.90.120
