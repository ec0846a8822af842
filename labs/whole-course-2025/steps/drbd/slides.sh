# Local disks and snapshots.
host# for n in node{1..3}; do f=/var/lib/libvirt/images/$n-b.qcow2; qemu-img create -f qcow2 $f 1G; virsh attach-disk $n $f vdb --subdriver qcow2 --persistent; done
node1# pcs cluster stop
host# for n in node1 node2; do virsh snapshot-create-as $n before-drbd; done
# The mirror.
node1-2# vgcreate drbd-demo /dev/vdb
node1-2# lvcreate --name drbd-demo -l 100%FREE drbd-demo
node1-2# firewall-cmd --permanent --add-port=7789/tcp
node1-2# firewall-cmd --reload
node1-2# dnf -y install elrepo-release
node1-2# dnf -y install kmod-drbd9x drbd9x-utils
node1-2# cat > /etc/drbd.d/resource0.res <<END
resource resource0 {
  device /dev/drbd1;
  disk /dev/drbd-demo/drbd-demo;
  meta-disk internal;
  on node1.example.com { address 192.168.90.110:7789; }
  on node2.example.com { address 192.168.90.120:7789; }
}
END
node1-2# drbdadm create-md resource0
node1-2# drbdadm up resource0
node1# drbdadm primary --force resource0
node1# drbdadm wait-sync resource0
node1# drbdadm status resource0
# The other copy.
node1# mkfs.xfs /dev/drbd1
node1# mount /dev/drbd1 /mnt
node1# touch /mnt/test{1..5}
node1# umount /mnt
node1# drbdadm secondary resource0
node2# drbdadm primary resource0
node2# mount /dev/drbd1 /mnt
node2# ls /mnt
# Roll back.
host# for n in node1 node2; do virsh snapshot-revert $n before-drbd --running; virsh snapshot-delete $n before-drbd; done
node1# pcs cluster start --wait
