# Two exports cover the network, and a rich rule admits it.
node1# vgextend vg_ha_lvm /dev/sdc
node1# for n in node2 node3; do ssh $n lvmdevices --adddev /dev/sdc; done
node1# lvcreate -l 100%FREE -n lv_ha_nfs vg_ha_lvm
node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_nfs
node1# pcs resource create nfs_fs Filesystem device=/dev/vg_ha_lvm/lv_ha_nfs directory=/home/nfs_directory fstype=xfs --group nfs_group --disabled
node1# pcs constraint colocation add nfs_group with ha_lvm_group
node1# pcs constraint order ha_lvm_group then nfs_group
node1# pcs resource enable nfs_fs --wait
node1# for n in node{1..3}; do ssh $n 'dnf -y install nfs-utils'; done
node1# for n in node{1..3}; do ssh $n 'firewall-cmd --permanent --add-rich-rule="rule family=ipv4 source address=192.168.90.0/24 service name=nfs accept"'; done
node1# for n in node{1..3}; do ssh $n 'firewall-cmd --reload'; done
node1# mkdir /home/nfs_directory/nfs_data
node1# pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/home/nfs_directory/nfsinfo --group nfs_group
node1# pcs resource create nfs_exports exportfs clientspec=192.168.90.0/25 options=rw,sync,no_root_squash directory=/home/nfs_directory/nfs_data fsid=1 --group nfs_group
node1# pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 --group nfs_group --wait
node1# pcs resource create upper exportfs clientspec=192.168.90.128/255.255.255.128 options=rw directory=/home/nfs_directory/nfs_data/ fsid=1 --group nfs_group --before nfs_vip --force
