# Snapshots.
host# for n in node{1..4}; do virsh snapshot-create-as --domain $n --name $n-pcs-setup; done
host# virsh snapshot-list node1
# Addresses and names.
node1# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.110/24 ipv4.never-default yes
node2# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.120/24 ipv4.never-default yes
node3# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.130/24 ipv4.never-default yes
node4# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.140/24 ipv4.never-default yes
node1-4# nmcli con up eth1
node1# hostnamectl set-hostname node1.example.com
node2# hostnamectl set-hostname node2.example.com
node3# hostnamectl set-hostname node3.example.com
node4# hostnamectl set-hostname node4.example.com
node1-4# for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
# The cluster software.
node1# ssh-keygen -t rsa -N '' -f ~/.ssh/id_rsa
node1# dnf install sshpass -y
node1# echo StrictHostKeyChecking=no > ~/.ssh/config
node1# for n in node{1..4}; do sshpass -p centos ssh-copy-id root@$n; done
node1# for n in node{1..4}; do ssh $n 'dnf --enablerepo=highavailability -y install pacemaker pcs firewalld && systemctl enable --now firewalld'; done
node1# for n in node{1..4}; do ssh $n 'firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent'; done
node1# for n in node{1..4}; do ssh $n 'echo centos | passwd --stdin hacluster && systemctl enable --now pcsd.service'; done
# A cluster and its nodes.
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster setup ha_cluster_lab node{1..3}.example.com --start --enable --wait
node1# pcs cluster status
node1# pcs cluster node add node4.example.com --start --enable --wait
node1# corosync-cfgtool -s
node1# pcs cluster stop node4.example.com
node1# pcs cluster node delete node4.example.com
node1# pcs status corosync
# Roll back.
host# for n in node{1..4}; do virsh snapshot-revert --domain $n --snapshotname $n-pcs-setup --running; done
host# virsh list
