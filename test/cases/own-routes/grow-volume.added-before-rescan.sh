node4# targetcli /backstores/fileio create extra /var/lib/iscsi_disks/extra.img 2G
node4# targetcli /iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/extra
node4# targetcli saveconfig
node1-2# iscsiadm -m node -R
node1# vgextend data /dev/sdc
node1# lvresize -r -L +1500M data/www
node2-3# lvmdevices --adddev /dev/sdc
node3# iscsiadm -m node -R
node3# pvscan
