node4# nmcli con add con-name eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node4.example.com
node1# sshpass -p centos ssh-copy-id root@node4; scp /etc/hosts root@node4:/etc/hosts
node4# dnf --enablerepo=highavailability -y install pacemaker pcs firewalld && systemctl enable --now firewalld && firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent && echo centos | passwd --stdin hacluster && systemctl enable --now pcsd.service
node1# pcs host auth -u hacluster -p centos node4.example.com
node1# pcs cluster node add node4.example.com --enable --start --wait=60
node1# pcs cluster node remove node3.example.com
node1# pcs cluster node add node3.example.com --enable --start --wait=60
