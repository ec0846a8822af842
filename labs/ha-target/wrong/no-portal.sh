# Every resource starts, but the target has no portal.
node1-2# dnf -y install targetcli
node1-2# firewall-cmd --permanent --add-service=iscsi-target
node1-2# firewall-cmd --reload
node1# pcs resource create target iSCSITarget iqn=iqn.2023-02.com.example:ha allowed_initiators=iqn.2023-02.com.example:node3.init --group san
node1# pcs constraint colocation add san with Promoted mirror-clone
node1# pcs constraint order promote mirror-clone then start san
node1# pcs resource create lun iSCSILogicalUnit target_iqn=iqn.2023-02.com.example:ha lun=0 path=/dev/drbd0 --group san
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group san
