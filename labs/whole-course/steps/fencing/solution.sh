# The slide says to reset every node. It names no machine for the target; node4 is the one that later slides use.
host# for n in node{1..4}; do virsh snapshot-revert --domain $n --snapshotname $n-pcs-setup --running; done; sleep 30
node1# nmcli con add con-name eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node1.example.com
node2# nmcli con add con-name eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node2.example.com
node3# nmcli con add con-name eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node3.example.com
node4# nmcli con add con-name eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node4.example.com
node1-4# printf '192.168.90.1%s0 node%s.example.com node%s\n' 1 1 1 2 2 2 3 3 3 >> /etc/hosts; echo 192.168.90.140 node4.example.com node4 storage cli >> /etc/hosts
node1-4# dnf --enablerepo=highavailability -y install pacemaker pcs firewalld && systemctl enable --now firewalld && firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent && echo centos | passwd --stdin hacluster && systemctl enable --now pcsd.service
node4# dnf install targetcli -y; systemctl enable --now target; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload; mkdir -p /var/lib/iscsi_disks
node4# for b in file-block nfs-block gfs2-block; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.raw 2G; done
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node4# for b in file-block nfs-block gfs2-block; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/$b; done
node4# for i in 1 3 4; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node$i.init; done; targetcli saveconfig
node1# dnf install iscsi-initiator-utils -y; echo InitiatorName=iqn.2023-02.com.example:$(hostname -s).init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid; iscsiadm -m discovery -t sendtargets -p 192.168.90.140; iscsiadm -m node --login
node3-4# dnf install iscsi-initiator-utils -y; echo InitiatorName=iqn.2023-02.com.example:$(hostname -s).init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid; iscsiadm -m discovery -t sendtargets -p 192.168.90.140; iscsiadm -m node --login
node1# pcs host auth -u hacluster -p centos node{1,3,4}.example.com
node1# pcs cluster setup pcs-lab node{1,3,4}.example.com --enable --start --wait=90
