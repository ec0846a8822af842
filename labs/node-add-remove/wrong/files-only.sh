# node3 is only hidden in the files for a moment.
# node4 gets what the others have.
node4# nmcli con add con-name eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node4# hostnamectl set-hostname node4.example.com
node4# dnf --enablerepo=highavailability -y install pacemaker pcs firewalld
node4# systemctl enable --now firewalld
node4# firewall-cmd --permanent --add-service=high-availability
node4# firewall-cmd --reload
node4# echo centos | passwd --stdin hacluster
node4# systemctl enable --now pcsd.service
# It joins.
node1# pcs host auth -u hacluster -p centos node4.example.com addr=192.168.90.140
node1# pcs cluster node add node4.example.com addr=192.168.90.140 --enable --start --wait=60
node1# cp /etc/corosync/corosync.conf /root; sed -i s/node3/other/ /etc/corosync/corosync.conf
node3# mv /etc/corosync/corosync.conf /root; sleep 5
node3# mv /root/corosync.conf /etc/corosync
node1# cp /root/corosync.conf /etc/corosync
