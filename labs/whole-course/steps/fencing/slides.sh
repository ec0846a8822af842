# Check the cluster.
node4# for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
node4# pcs host auth -u hacluster -p centos node{1..4}.example.com
node4# pcs cluster start --all --wait
node4# pcs cluster enable --all
node4# pcs status
# A fence device.
node1-4# dnf --enablerepo=highavailability -y install fence-agents-scsi
node4# ls /dev/disk/by-id
node4# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="node1.example.com node2.example.com node3.example.com node4.example.com" devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb) meta provides=unfencing --wait
node4# pcs stonith config scsi-shooter
node4# sg_persist --in --read-keys /dev/sdb
# Fence a node, and bring it back.
node4# pcs stonith fence node2.example.com
node4# sg_persist --in --read-keys /dev/sdb
host# virsh reboot node2
host# sleep 90
node4# pcs status
node4# pcs stonith delete scsi-shooter
node4# corosync-cfgtool -s
node4# corosync-cmapctl | grep members
node4# journalctl -b -u corosync -p warning --no-pager
# Roll back, and prepare again.
host# for n in node{1..4}; do virsh snapshot-revert --domain $n --snapshotname $n-pcs-setup --running; done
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
node1-4# dnf --enablerepo=highavailability -y install pacemaker pcs firewalld sshpass
node1-4# systemctl enable --now firewalld
node1-4# firewall-cmd --permanent --add-service=high-availability
node1-4# firewall-cmd --reload
node1-4# echo centos | passwd --stdin hacluster
node1-4# systemctl enable --now pcsd.service
