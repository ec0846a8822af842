# Two nodes without fencing lost sight of each other. Each mounted the one XFS and wrote to it. In the morning the cluster was restarted.
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
node1# pcs cluster setup duo node1.example.com node2.example.com --enable --start --wait=120
node1# pcs property set stonith-enabled=false
node1# dnf install -y fence-agents-virsh
node2# dnf install -y fence-agents-virsh
node1# mkfs.xfs -q /dev/disk/by-path/*-lun-0
node1# pcs resource create orders ocf:heartbeat:Filesystem device=$(echo /dev/disk/by-path/*-lun-0) directory=/srv/orders fstype=xfs --wait=30
node1# echo 'order 1001: 3 lamps' > /srv/orders/1001.txt; sync
node1# firewall-cmd --remove-service=high-availability
node2# firewall-cmd --remove-service=high-availability; sleep 30
node1# echo 'order 1002: 12 chairs' > /srv/orders/1002.txt; sync
node1# cd /srv/orders && tar -cf /root/backup.tar *; cd
node1# echo 'order 1004: 1 piano' > /srv/orders/1004.txt; sync
# Real XFS would refuse this first write once node1's metadata has reached the disk, which takes about 30 s.
# Which node's files remain is a race, unless node2 writes again after that.
node2# echo 'order 1003: 1 table' > /srv/orders/1003.txt; sync; sleep 70
node2# echo 'order 1005: 2 shelves' > /srv/orders/1005.txt; sync
node1# pcs cluster stop --force; firewall-cmd --reload
node2# pcs cluster stop --force; firewall-cmd --reload
node1# printf '%s paid\n' 1001 1002 1003 1004 1005 > /root/receipts
node1# pcs cluster start --all --wait=120; sleep 30
