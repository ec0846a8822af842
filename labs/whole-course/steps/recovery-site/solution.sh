# The exercise's slide is empty; this is the demonstration. Its correction destroys the cluster.
node4# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com; pcs cluster destroy --all --force; pcs cluster setup PRsite node{1,2}.example.com --start --wait
node4# pcs cluster setup DRsite node3.example.com node4.example.com --start --wait
node1# pcs dr set-recovery-site node3.example.com
