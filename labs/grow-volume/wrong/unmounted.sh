# Apache keeps answering, but only with an error page.
node1# pcs property set maintenance-mode=true; sleep 5; umount -l /var/www/html; sleep 30; mount /dev/data/www /var/www/html; pcs property set maintenance-mode=false
node4# targetcli backstores/fileio create more /var/lib/iscsi_disks/more.img 2G
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/more
node4# targetcli saveconfig
node1-3# iscsiadm -m session --rescan
node1# vgextend data /dev/sdc
node2-3# lvmdevices --adddev /dev/sdc
node1# lvextend -r -l +100%FREE data/www
