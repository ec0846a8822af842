# Two nodes without fencing. Apache on node1 serves a shop from a disk that both nodes can reach.
# world: after-practice-unfenced
host# qemu-img create -f raw /var/lib/libvirt/images/shop.img 1G; for n in node1 node2; do virsh attach-disk $n /var/lib/libvirt/images/shop.img sdb --shareable --live --config; done
node1# mkfs.xfs -q /dev/sdb; mount /dev/sdb /var/www/html; echo 'Shop on the shared disk' > /var/www/html/index.html; restorecon -R /var/www/html; umount /var/www/html
node1# pcs resource create fs Filesystem device=/dev/sdb directory=/var/www/html fstype=xfs --group web --before vip --wait
