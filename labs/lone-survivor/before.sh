# The group web gets a file system on a disk that both sites share, and runs on node1.
host# qemu-img create -f raw /var/lib/libvirt/images/orders.img 1G; for n in node1 node2; do virsh attach-disk $n /var/lib/libvirt/images/orders.img sdb --shareable --live --config; done
node1# pcs cluster enable --all; mkfs.xfs -q /dev/sdb
node1# pcs resource create orders Filesystem device=/dev/sdb directory=/srv/orders fstype=xfs --group web --before vip --wait
node1# crm_resource -r web --locate -Q | grep -qx node1 || pcs resource move web node1; echo 'order 1001: 3 lamps' > /srv/orders/1001.txt; sync
