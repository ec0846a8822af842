# A snapshot of node4.
node4# pcs cluster stop
host# virsh snapshot-create-as node4 before-iscsi
node4# pcs cluster start --wait
# The target.
node4# dnf install targetcli -y
node4# systemctl enable --now target
node4# firewall-cmd --permanent --add-service=iscsi-target
node4# firewall-cmd --reload
node4# mkdir -p /var/lib/iscsi_disks
node4# for d in sd{b..e}; do targetcli backstores/fileio create $d /var/lib/iscsi_disks/$d.img 2G; done
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node4# for d in sd{b..e}; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$d; done
node4# for n in node{1..4}; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:$n.init; done
node4# targetcli saveconfig
# The initiators.
node1-4# dnf install iscsi-initiator-utils -y
node1# echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
node2# echo InitiatorName=iqn.2023-02.com.example:node2.init > /etc/iscsi/initiatorname.iscsi
node3# echo InitiatorName=iqn.2023-02.com.example:node3.init > /etc/iscsi/initiatorname.iscsi
node4# echo InitiatorName=iqn.2023-02.com.example:node4.init > /etc/iscsi/initiatorname.iscsi
node1-4# systemctl restart iscsi iscsid
node1-4# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node1-4# iscsiadm -m node --login
node1-4# lsblk --scsi
# Restore node4.
node1-3# iscsiadm -m node --logout
node1-3# iscsiadm -m node -o delete
node4# pcs cluster stop
host# virsh snapshot-revert node4 before-iscsi --running
host# virsh snapshot-delete node4 before-iscsi
node4# pcs cluster start --wait
