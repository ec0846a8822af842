node4# targetcli backstores/fileio create more /var/lib/iscsi_disks/more.img 2G
node4# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/more
node1# iscsiadm -m session -R
node1# pvcreate /dev/sdc && vgextend data /dev/sdc
node1# lvextend -L 1.5G /dev/data/www
node1# lvextend -L 2.5G /dev/data/www
node1# resize2fs /dev/data/www
node1# xfs_growfs /var/www/html
