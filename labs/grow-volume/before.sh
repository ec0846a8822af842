# No spare LUN remains, and the storage server is not an initiator itself.
node4# iscsiadm -m node --logout; iscsiadm -m node -o delete
node1-3# for disk in sdc sdd; do echo 1 > /sys/block/$disk/device/delete; done
node4# for disk in sdc sdd; do targetcli backstores/fileio delete $disk; rm /var/lib/iscsi_disks/$disk.img; done; targetcli saveconfig
node1# fallocate -l 1900M /var/www/html/catalogue.tar; sync
