corrected: At first the slow node1 was fenced, after the monitor and the stop of `nfs_daemon` had timed out. Only the rig has changed since.
kernels: true
nodes: [node1, node2, node3, node4]
faults:
  - node4# mount -t nfs 192.168.90.250:/home/nfs_directory/nfs_data /mnt && echo kept > /mnt/note
  - power-off node1
show:
  - exportfs | xargs -r
  - grep -rs . /home/nfs_directory/nfs_data /mnt /home/lvm_directory
