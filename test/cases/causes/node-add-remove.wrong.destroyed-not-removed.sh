# The idea: removing a node = destroying the cluster on it; then adding it back.
node4# nmcli con add con-name eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node4# hostnamectl set-hostname node4.example.com
node4# dnf --enablerepo=highavailability -y install pacemaker pcs firewalld
node4# echo centos | passwd --stdin hacluster; systemctl enable --now firewalld pcsd
node4# firewall-cmd --permanent --add-service=high-availability; firewall-cmd --reload
node1# pcs host auth -u hacluster -p centos node4.example.com addr=192.168.90.140
node1# pcs cluster node add node4.example.com addr=192.168.90.140 --enable --start --wait=60
node3# pcs cluster destroy --force
wait# 20
node1# pcs cluster node add node3.example.com addr=192.168.90.130 --enable --start --wait=60
node1# pcs cluster start node3.example.com
