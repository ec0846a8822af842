# The LUN has half the size that was asked for.
node4# targetcli backstores/fileio create vdo /var/lib/iscsi_disks/vdo.img 1G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/vdo; targetcli saveconfig
