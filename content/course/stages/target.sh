# node4 offers three disks, and nobody has logged in.
# world: after-hosts-ssh
node4# dnf -y install targetcli; systemctl enable --now target; mkdir -p /var/lib/iscsi_disks
node4# firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node4# for d in sdb sdc sdd; do targetcli backstores/fileio create $d /var/lib/iscsi_disks/$d.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$d; done
node4# for n in node{1..4}; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:$n.init; done; targetcli saveconfig
