# Mounting promotes node2, and the file system is ext4.
node1-2# dnf -y install elrepo-release
node1-2# dnf -y install kmod-drbd9x drbd9x-utils
node1-2# firewall-cmd --permanent --add-port=7789/tcp
node1-2# firewall-cmd --reload
node1-2# cat > /etc/drbd.d/resource0.res <<END
resource resource0 {
  device /dev/drbd1;
  disk /dev/sdb;
  meta-disk internal;
  on node1.example.com { address 192.168.90.110:7789; }
  on node2.example.com { address 192.168.90.120:7789; }
}
END
node1-2# drbdadm create-md resource0
node1-2# drbdadm up resource0
node1# drbdadm primary --force resource0
node1# drbdadm wait-sync resource0
node1# mkfs.ext4 /dev/drbd1
node1# mount /dev/drbd1 /mnt
node1# echo hello > /mnt/note
node1# umount /mnt
node1# drbdadm secondary resource0
node2# mount /dev/drbd1 /mnt
node2# cat /mnt/note
node2# umount /mnt
node1-2# drbdadm down resource0
node1-2# rm -f /etc/drbd.d/resource0.res
