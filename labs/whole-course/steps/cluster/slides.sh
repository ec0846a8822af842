# Prepare the nodes.
node4# ssh-keygen -t rsa -N '' -f ~/.ssh/id_rsa
node4# dnf install sshpass -y
node4# echo StrictHostKeyChecking=no > ~/.ssh/config
node4# for i in node{1..4}; do sshpass -p centos ssh root@$i 'dnf --enablerepo=highavailability -y install pacemaker pcs'; done
node4# for i in node{1..4}; do sshpass -p centos ssh root@$i 'dnf -y install firewalld && systemctl enable --now firewalld'; done
node4# for i in node{1..4}; do sshpass -p centos ssh root@$i 'firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent'; done
node4# for i in node{1..4}; do sshpass -p centos ssh root@$i 'echo centos | passwd --stdin hacluster && systemctl enable --now pcsd.service'; done
node4# ping -c3 node1
# Set up a cluster.
node4# pcs host auth -u hacluster -p centos node{1..4}.example.com
node4# pcs cluster setup ha_cluster_lab node{1..4}.example.com
node4# pcs cluster start --all --wait
node4# pcs cluster enable --all
node4# pcs cluster status
node4# pcs status corosync
node4# pcs cluster stop --all
node4# pcs cluster destroy --all --force
# Add and remove nodes.
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com --start --enable --wait
node1# pcs cluster node add node4.example.com --start --enable --wait
node4# pcs cluster node add node3.example.com --start --enable --wait
node4# corosync-cfgtool -s
node4# pcs cluster stop node3.example.com
node4# pcs quorum status
node4# pcs cluster node delete node3.example.com
node4# pcs quorum status
# Roll back.
host# for n in node{1..4}; do virsh snapshot-revert --domain $n --snapshotname $n-pcs-setup --running; done
host# virsh list
