# Snapshots.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-create-as $n before-nfs; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
# The nodes.
node1-4# dnf -y install nfs-utils
node1-3# firewall-cmd --permanent --add-service={nfs,rpc-bind,mountd}
node1-3# firewall-cmd --reload
# The resources.
node1# mkdir -p /home/lvm_directory/nfs-root/share01
node1# pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/home/lvm_directory/nfsinfo nfs_no_notify=true --group ha_lvm_group
node1# pcs resource create nfs_root exportfs clientspec=192.168.90.0/24 options=rw,sync,crossmnt directory=/home/lvm_directory/nfs-root fsid=0 --group ha_lvm_group
node1# pcs resource create nfs_share01 exportfs clientspec=192.168.90.0/24 options=rw,sync directory=/home/lvm_directory/nfs-root/share01 fsid=1 --group ha_lvm_group
node1# pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group ha_lvm_group
node1# pcs resource create nfs_notify nfsnotify source_host=192.168.90.250 --group ha_lvm_group --wait
# A client.
node4# showmount -e 192.168.90.250
node4# mount -t nfs -o vers=4.2 192.168.90.250:/share01 /mnt
node4# findmnt /mnt
node4# umount /mnt
# Roll back.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-revert $n before-nfs --running; virsh snapshot-delete $n before-nfs; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
