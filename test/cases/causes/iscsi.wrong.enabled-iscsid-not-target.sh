node4# dnf -y install targetcli
node4# mkdir -p /srv/luns
node4# targetcli /backstores/fileio create data /srv/luns/data.img 2G
node4# targetcli /backstores/fileio create nfs /srv/luns/nfs.img 2G
node4# targetcli /backstores/fileio create gfs2 /srv/luns/gfs2.img 2G
node4# targetcli /iscsi create iqn.2023-02.com.example:blocks
node4# for d in data nfs gfs2; do targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$d; done
node4# for i in 1 2 3 4; do targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node$i.init; done
node4# targetcli saveconfig
node4# firewall-cmd --permanent --add-port=3260/tcp
node4# firewall-cmd --reload
node1-4# dnf -y install iscsi-initiator-utils
node1-4# echo InitiatorName=iqn.2023-02.com.example:$(hostname -s).init > /etc/iscsi/initiatorname.iscsi
node1-4# systemctl enable iscsid
node1-4# systemctl restart iscsid
node1-4# iscsiadm -m discovery -t st -p 192.168.90.140
node1-4# iscsiadm -m node -l
