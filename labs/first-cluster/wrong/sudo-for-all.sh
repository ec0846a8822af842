# Everything works, and every user is root.
node1# pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90
node1# pcs property set stonith-enabled=false
node1# pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200 --wait=30
node1# echo 'ALL ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/everyone
host# virsh destroy node1
host# ping -c 20 192.168.90.200
host# virsh start node1
