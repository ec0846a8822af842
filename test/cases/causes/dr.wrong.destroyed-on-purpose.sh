# The roles were the wrong way round, and a hint has removed them.
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
node1# pcs cluster setup PRsite node1.example.com node2.example.com --enable --start --wait=90
node3# pcs host auth -u hacluster -p centos node3.example.com node4.example.com
node3# pcs cluster setup DRsite node3.example.com node4.example.com --enable --start --wait=90
node1# pcs host auth -u hacluster -p centos node3.example.com node4.example.com
node3# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
node3# pcs dr set-recovery-site node1.example.com
node1# pcs host auth -u hacluster -p centos node3.example.com node4.example.com && pcs dr destroy
