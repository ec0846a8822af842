# Mends the disk and leaves the cause.
node1# xfs_repair -L /dev/sdb
node1# mount /dev/sdb /mnt && mv /mnt/lost+found/131 /mnt/1002.txt; umount /mnt
node1# pcs resource cleanup orders
