# resize2fs can't grow XFS. The lvextend line is the guide's own.
node4# targetcli backstores/fileio create more /var/lib/iscsi_disks/more.img 2G
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/more
node4# targetcli saveconfig
node1# iscsiadm -m session --rescan
node2# iscsiadm -m session --rescan
node3# iscsiadm -m session --rescan
node1# vgextend data /dev/sdc
node1# lvextend -l +100%FREE data/www
node1# resize2fs /dev/data/www
node2# lvmdevices --adddev /dev/sdc
node3# lvmdevices --adddev /dev/sdc
