# A snapshot of node4.
node4# pcs cluster stop
host# virsh snapshot-create-as --domain node4 --name node4-before-iscsi
node4# pcs cluster start --wait
# The target.
node4# dnf install targetcli -y
node4# systemctl enable --now target
node4# firewall-cmd --permanent --add-service=iscsi-target
node4# firewall-cmd --reload
node4# mkdir -p /var/lib/iscsi_disks
node4# targetcli backstores/fileio create sdb /var/lib/iscsi_disks/sdb.img 2G
node4# targetcli backstores/fileio create sdc /var/lib/iscsi_disks/sdc.img 2G
node4# targetcli backstores/fileio create sdd /var/lib/iscsi_disks/sdd.img 2G
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/sdb
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/sdc
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/sdd
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node1.init
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node2.init
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node3.init
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node4.init
node4# targetcli saveconfig
node4# targetcli ls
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
host# virsh snapshot-revert --domain node4 --snapshotname node4-before-iscsi --running
node4# pcs cluster start --wait
