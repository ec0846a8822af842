# On a logical volume, and removed with its module.
node1-2# vgcreate drbd-demo /dev/sdb; lvcreate --name drbd-demo -l 100%Free drbd-demo
node1-2# firewall-cmd --add-port=6996-7800/tcp --permanent; firewall-cmd --reload
node1-2# dnf install -y epel-release https://www.elrepo.org/elrepo-release-9.el9.elrepo.noarch.rpm
node1-2# dnf install drbd drbd-bash-completion drbd-pacemaker drbd-utils kmod-drbd9x -y; modprobe drbd; systemctl enable drbd
node1-2# cat > /etc/drbd.d/resource0.res <<END
resource resource0 {
  on node1.example.com { device /dev/drbd1; disk /dev/drbd-demo/drbd-demo; address 192.168.90.110:7789; meta-disk internal; }
  on node2.example.com { device /dev/drbd1; disk /dev/drbd-demo/drbd-demo; address 192.168.90.120:7789; meta-disk internal; }
}
END
node1-2# drbdadm create-md resource0; drbdadm up resource0
node1# drbdadm primary --force resource0; mkfs.xfs /dev/drbd1; drbdadm wait-sync resource0
node1# mkdir -p /mnt/drbd; mount /dev/drbd1 /mnt/drbd; touch /mnt/drbd/test{1..100}; umount /mnt/drbd; drbdadm secondary resource0
node2# drbdadm primary resource0; mkdir -p /mnt/drbd; mount /dev/drbd1 /mnt/drbd
node2# umount /mnt/drbd
node1-2# drbdadm down resource0; modprobe -r drbd
