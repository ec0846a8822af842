# The slide says to roll every machine back.
host# for n in node{1..4}; do virsh snapshot-revert --domain $n --snapshotname $n-pcs-setup --running; done; sleep 30
node1# nmcli con add con-name eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node1.example.com
node2# nmcli con add con-name eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node2.example.com
node3# nmcli con add con-name eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node3.example.com
node1# printf '192.168.90.1%s0 node%s.example.com node%s\n' 1 1 1 2 2 2 3 3 3 >> /etc/hosts; echo 192.168.90.140 node4.example.com node4 storage cli >> /etc/hosts
node1# ssh-keygen -t rsa -N '' -f ~/.ssh/id_rsa; dnf -y install sshpass; echo StrictHostKeyChecking=no > ~/.ssh/config
node1# for i in node{1..3}; do sshpass -p centos ssh-copy-id root@$i; done
node1# for i in node{2..3}; do scp /etc/hosts root@$i:/etc/hosts; done
node1# for i in node{1..3}; do ssh root@$i 'dnf --enablerepo=highavailability -y install pacemaker pcs firewalld && systemctl enable --now firewalld && firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent && echo centos | passwd --stdin hacluster && systemctl enable --now pcsd.service'; done
node1# pcs host auth -u hacluster -p centos node{1..3}.example.com
node1# pcs cluster setup cluster-lab node{1..3}.example.com --enable --start --wait=90
