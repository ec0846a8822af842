# hacluster has no password on node3. The other steps are done in other words than the solution's.
node1# nmcli con add con-name eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node1# nmcli con up eth1
node1# hostnamectl set-hostname node1.example.com
node1# for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
node1# dnf -y --enablerepo=highavailability install pacemaker pcs firewalld
node1# systemctl enable --now firewalld pcsd
node1# firewall-cmd --permanent --add-service=high-availability
node1# firewall-cmd --reload
node1# echo centos | passwd --stdin hacluster
node2# nmcli con add con-name eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node2# nmcli con up eth1
node2# hostnamectl set-hostname node2.example.com
node2# for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
node2# dnf -y --enablerepo=highavailability install pacemaker pcs firewalld
node2# systemctl enable --now firewalld pcsd
node2# firewall-cmd --permanent --add-service=high-availability
node2# firewall-cmd --reload
node2# echo centos | passwd --stdin hacluster
node3# nmcli con add con-name eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node3# nmcli con up eth1
node3# hostnamectl set-hostname node3.example.com
node3# for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
node3# dnf -y --enablerepo=highavailability install pacemaker pcs firewalld
node3# systemctl enable --now firewalld pcsd
node3# firewall-cmd --permanent --add-service=high-availability
node3# firewall-cmd --reload
node1# ssh-keygen -t rsa -N "" -f ~/.ssh/id_rsa
node1# dnf -y install sshpass
node1# for n in 1 2 3; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no root@node$n.example.com; done
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
node1# pcs cluster setup cluster-lab node1.example.com node2.example.com node3.example.com --enable --start --wait=90
