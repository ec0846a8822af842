# The idea: backing files can live anywhere with room, like /dev/shm or a ramdisk backstore, which is faster.
node4# dnf -y install targetcli
node4# for d in data nfs gfs2; do targetcli /backstores/ramdisk create $d 2G; done
node4# targetcli /iscsi create iqn.2023-02.com.example:blocks
node4# for d in data nfs gfs2; do targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/ramdisk/$d; done
node4# for i in 1 2 3 4; do targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node$i.init; done
node4# targetcli saveconfig; systemctl enable target
node4# firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
node1-4# dnf -y install iscsi-initiator-utils
node1-4# echo InitiatorName=iqn.2023-02.com.example:$(hostname -s).init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
node1-4# iscsiadm -m discovery -t st -p 192.168.90.140; iscsiadm -m node -l
