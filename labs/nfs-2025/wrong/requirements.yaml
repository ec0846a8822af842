- says: That volume and fencing must keep working
  append: node1# pcs resource delete lvm_ha_mount
  fails: existing

- says: add /dev/sdc to vg_ha_lvm
  replace:
    /dev/sdc: /dev/sdd
  fails: volume

- says: Add the new disk on the other nodes too
  append: node3# lvmdevices -y --deldev /dev/sdc
  fails: volume

- says: Have the group nfs_group mount the volume
  append: node1# pcs resource group add ha_lvm_group nfs_fs
  fails: mounted

- says: where and after the volume group is activated
  without: constraint order
  fails: mounted

- says: Export the directory nfs_data
  replace:
    /nfs_data fsid: ' fsid'
  fails: export

- says: to 192.168.90.0/24 only
  replace:
    192.168.90.0/24: 192.168.0.0/16
  fails: export

- says: to 192.168.90.0/24
  replace:
    192.168.90.0/24: 192.168.90.128/25
  fails: export

- says: to 192.168.90.0/24
  append: node3# firewall-cmd --add-rich-rule='rule family=ipv4 source address=192.168.90.64/28 reject'
  fails: export

- says: for reading and writing
  replace:
    options=rw: options=ro
  fails: export

- says: The NFS server and a virtual IP
  without: nfsserver
  fails: export

- says: belong in the same group
  replace:
    250 --group nfs_group: '250'
  append: node1# pcs constraint colocation add nfs_vip with nfs_group
  fails: export

- says: Only the cluster may export the volume
  append: node2# echo '/home/nfs_directory/nfs_data 192.168.90.0/24(rw,sync)' >> /etc/exports
  fails: export

- says: Only the cluster may export the volume
  append: node2# echo '"/home/nfs_directory/nfsinfo" 192.168.90.0/24(rw,sync)' > /etc/exports.d/info.exports
  fails: export
