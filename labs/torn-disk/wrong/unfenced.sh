# Mends the disk and leaves the cause.
node1# xfs_repair -L /dev/sdb
node1# mount /dev/sdb /mnt
node1# mv /mnt/lost+found/131 /mnt/1002.txt
node1# umount /mnt
node1# pcs resource cleanup orders
