host# virsh snapshot-create-as --domain node4 --name node4-before-iscsi
node4# dnf install targetcli -y; systemctl enable --now target; firewall-cmd --add-service=iscsi-target; mkdir -p /var/lib/iscsi_disks
node4# for b in sdb sdc sdd; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img 2G; done
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node4# for b in sdb sdc sdd; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/$b; done
node4# for i in 1 2 3 4; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node$i.init; done; targetcli saveconfig
node1-4# dnf install iscsi-initiator-utils -y; echo InitiatorName=iqn.2023-02.com.example:$(hostname -s).init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsi iscsid; iscsiadm -m discovery -t sendtargets -p 192.168.90.140; iscsiadm -m node --login
