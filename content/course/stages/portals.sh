# node4 offers one disk through a portal on each of its two networks.
# world: ready
node4# dnf -y install targetcli; systemctl enable --now target; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks; targetcli backstores/fileio create data /var/lib/data.img 2G
node4# t=iscsi/iqn.2023-02.com.example:blocks/tpg1; targetcli $t/luns create /backstores/fileio/data; targetcli $t/acls create iqn.2023-02.com.example:node1.init
node4# t=iscsi/iqn.2023-02.com.example:blocks/tpg1; targetcli $t/portals delete 0.0.0.0 3260; for a in $(hostname -I); do targetcli $t/portals create $a; done; targetcli saveconfig
