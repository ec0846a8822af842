node2# useradd -m op{{number}}
node2# lab answer address $(ip -4 -o addr show eth1 | awk '{print $4}' | cut -d/ -f1)
node1# useradd -m op{{number}}
node1# rm order.txt
