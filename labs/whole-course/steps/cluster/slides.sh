node4# for i in node{1..4}; do sshpass -p centos ssh root@$i 'dnf --enablerepo=highavailability -y install pacemaker pcs && dnf -y install firewalld && systemctl enable --now firewalld && firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent && echo centos | passwd --stdin hacluster && systemctl enable --now pcsd.service'; done
node4# pcs host auth -u hacluster -p centos node{1..4}.example.com && pcs cluster setup ha_cluster_lab node{1..4}.example.com
node4# pcs cluster start --all --wait; pcs cluster enable --all
node4# pcs cluster stop --all; pcs cluster destroy --all
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster setup ha_cluster_lab node{1,2}.example.com --start --enable --wait && pcs cluster node add node4.example.com --start --enable --wait
node4# pcs cluster node add node3.example.com --enable --start --wait
node4# pcs cluster stop node3.example.com; pcs cluster node delete node3.example.com
