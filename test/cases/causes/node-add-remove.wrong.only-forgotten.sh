# The idea: crm_node -R removes a node for good.
node4# nmcli con add con-name eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node4# hostnamectl set-hostname node4.example.com
node4# dnf --enablerepo=highavailability -y install pacemaker pcs firewalld
node4# echo centos | passwd --stdin hacluster
node4# systemctl enable --now firewalld pcsd
node1# pcs host auth -u hacluster -p centos node4.example.com addr=192.168.90.140
node4# ss -ltn
node4# firewall-cmd --list-services
node4# firewall-cmd --permanent --add-service=high-availability
node4# firewall-cmd --reload
node1# pcs host auth -u hacluster -p centos node4.example.com addr=192.168.90.140
node1# pcs cluster node add node4.example.com addr=192.168.90.140 --enable --start --wait=60
node4# grep name: /etc/corosync/corosync.conf
node4# corosync-quorumtool -s
node1# pcs cluster stop node3.example.com
node1# crm_node -R node3.example.com --force
node1# corosync-quorumtool -s
node1# pcs cluster node add node3.example.com addr=192.168.90.130 --enable --start --wait=60
node1# corosync-quorumtool -s
wait# 20
