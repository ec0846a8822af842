node4# targetcli backstores/fileio create more /var/lib/iscsi_disks/more.img 2G
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/more; targetcli saveconfig
node1# iscsiadm -m session --rescan
node1# vgextend data /dev/sdc
node1# lvextend -r -l +100%FREE data/www
