node4# nmcli con add con-name lan type ethernet ifname eth1 ip4 192.168.90.140/24
node4# hostnamectl set-hostname node4.example.com
node4# dnf --enablerepo=highavailability -y install pacemaker pcs firewalld
node4# echo centos | passwd --stdin root
node4# systemctl enable --now firewalld pcsd
node4# firewall-cmd --permanent --add-service=high-availability
node1# pcs host auth -u hacluster -p centos node4.example.com
node4# systemctl restart pcsd
node1# pcs host auth -u hacluster -p centos node4.example.com addr=192.168.90.140
node1# pcs cluster node add node4.example.com --start --enable
