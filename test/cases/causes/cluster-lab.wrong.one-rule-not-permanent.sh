node1# nmcli con add con-name eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node2# nmcli con add con-name eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node3# nmcli con add con-name eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node1-3# nmcli con up eth1
node1# hostnamectl set-hostname node1.example.com
node2# hostnamectl set-hostname node2.example.com
node3# hostnamectl set-hostname node3.example.com
node1-3# for i in 1 2 3 4; do echo "192.168.90.1${i}0 node$i.example.com node$i" >> /etc/hosts; done
node1# ssh-keygen -t rsa -N "" -f ~/.ssh/id_rsa
node1# dnf -y install sshpass
node1# for i in 1 2 3; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no root@node$i.example.com; done
node1-3# dnf --enablerepo=highavailability -y install pacemaker pcs firewalld
node1-3# systemctl enable --now firewalld pcsd
node1-2# firewall-cmd --permanent --add-service=high-availability; firewall-cmd --reload
node3# firewall-cmd --add-service=high-availability
node1-3# echo centos | passwd --stdin hacluster
node1# pcs host auth -u hacluster -p centos node1.example.com addr=192.168.90.110 node2.example.com addr=192.168.90.120 node3.example.com addr=192.168.90.130
node1# pcs cluster setup cluster-lab node1.example.com addr=192.168.90.110 node2.example.com addr=192.168.90.120 node3.example.com addr=192.168.90.130 --enable --start --wait=90
