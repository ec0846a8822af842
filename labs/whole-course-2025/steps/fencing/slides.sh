# A fence device.
node1-4# dnf --enablerepo=highavailability -y install fence-agents-all watchdog
node1-4# cp /usr/share/cluster/fence_scsi_check /etc/watchdog.d/
node1-4# systemctl enable --now watchdog
node1# ls -l /dev/disk/by-id
node1# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..4}.example.com)" devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb) meta provides=unfencing --wait
node1# pcs stonith config scsi-shooter
# Fence a node.
node1# sg_persist --in --read-keys /dev/sdb
node1# pcs stonith fence node2.example.com
node1# sg_persist --in --read-keys /dev/sdb
node1# sleep 90
node1# pcs status
node1# corosync-cmapctl | grep members
node1# journalctl -b -u corosync -p warning --no-pager
# Reset all nodes.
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
node1-4# dnf --enablerepo=highavailability -y install pacemaker pcs-0.11.7 resource-agents-4.13.0 firewalld sshpass
node1-4# systemctl enable --now firewalld
node1-4# firewall-cmd --permanent --add-service=high-availability
node1-4# firewall-cmd --reload
node1-4# echo centos | passwd --stdin hacluster
node1-4# systemctl enable --now pcsd.service
node1# ssh-keygen -t rsa -N '' -f ~/.ssh/id_rsa
node1# echo StrictHostKeyChecking=no > ~/.ssh/config
node1# for n in node{1..4}; do sshpass -p centos ssh-copy-id root@$n; done
