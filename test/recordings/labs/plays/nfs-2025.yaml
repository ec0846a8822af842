differedAtFirst: true
kernels: true
nodes: [node1, node2, node3, node4]
faults:
  - node4# mount -t nfs 192.168.90.250:/home/nfs_directory/nfs_data /mnt && echo kept > /mnt/note
  - power-off node1
show:
  - exportfs | xargs -r
  - grep -rs . /home/nfs_directory/nfs_data /mnt /home/lvm_directory
wrong:
  etc-exports:
    attempt:
      without: nfs_exports
      append: node1# echo '/home/nfs_directory/nfs_data 192.168.90.0/24(rw,sync)' >> /etc/exports
    faults: [node1# exportfs -r, look, node1# pcs node standby --wait=120, wait# 10, look]
    fails: export
    says: the cluster neither moves nor watches the exports in it
    seen:
      look-2: ['node1: /home/nfs_directory/nfs_data 192.168.90.0/24']
      look-5: ['nfs_daemon .*Started node3']
    unseen:
      look-5: [nfs_data 192.168.90.0/24]
