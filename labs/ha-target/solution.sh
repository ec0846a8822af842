node1-2# dnf -y install targetcli
node1-2# firewall-cmd --permanent --add-service=iscsi-target
node1-2# firewall-cmd --reload
# The target stays disabled until it is tied to the mirror. If it started on the other server, it would draw the promotion there.
node1# pcs resource create target iSCSITarget iqn=iqn.2023-02.com.example:ha portals=192.168.90.200:3260 allowed_initiators=iqn.2023-02.com.example:node3.init --group san --disabled
node1# pcs constraint colocation add san with Promoted mirror-clone
node1# pcs constraint order promote mirror-clone then start san
node1# pcs resource create lun iSCSILogicalUnit target_iqn=iqn.2023-02.com.example:ha lun=0 path=/dev/drbd0 --group san
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group san
node1# pcs resource enable target
node3# sleep 20
node3# iscsiadm -m discovery -t sendtargets -p 192.168.90.200 --login
node3# sleep 2
node3# mount /dev/sdb /srv
