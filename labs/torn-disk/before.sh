# Two nodes without fencing lost sight of each other. Each mounted the one XFS, wrote to it, and was reset in the morning.
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
node1# pcs cluster setup duo node1.example.com node2.example.com --enable --start --wait=120
node1# pcs property set stonith-enabled=false
node1# dnf install -y fence-agents-virsh
node2# dnf install -y fence-agents-virsh
node1# mkfs.xfs -q /dev/sdb
node1# pcs resource create orders ocf:heartbeat:Filesystem device=/dev/sdb directory=/srv/orders fstype=xfs --wait=30
node1# echo 'order 1001: 3 lamps' > /srv/orders/1001.txt; sync
node1# firewall-cmd --remove-service=high-availability
node2# firewall-cmd --remove-service=high-availability; sleep 30
node1# echo 'order 1002: 12 chairs' > /srv/orders/1002.txt; sync
node2# echo 'order 1003: 1 table' > /srv/orders/1003.txt; sync
host# virsh reset node1; virsh reset node2; sleep 90
