# The storage server exports two disks through a portal on each storage network, and only to the expected initiator names.
storage# dnf -y install targetcli && systemctl enable --now target
storage# firewall-cmd --permanent --add-service=iscsi-target && firewall-cmd --reload && mkdir -p /var/lib/iscsi_disks
storage# targetcli <<EOF
/backstores/fileio create lun0 /var/lib/iscsi_disks/lun0.img 1G
/backstores/fileio create lun1 /var/lib/iscsi_disks/lun1.img 2G
/iscsi create iqn.2023-05.com.example:storage
cd /iscsi/iqn.2023-05.com.example:storage/tpg1
portals/ delete 0.0.0.0 3260
portals/ create 192.168.10.99
portals/ create 192.168.20.99
luns/ create /backstores/fileio/lun0
luns/ create /backstores/fileio/lun1
acls/ create iqn.2023-05.com.example:{{name}}-node1
acls/ create iqn.2023-05.com.example:{{name}}-node2
acls/ create iqn.2023-05.com.example:{{name}}-node3
cd /
saveconfig
exit
EOF
