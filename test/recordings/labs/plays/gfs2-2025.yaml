kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults:
  - node3# echo kept > /home/lvm_gfs2-share/note; sync
  - power-off node3
show:
  - dlm_tool ls | grep -E '^(name|members)' | sort
  - grep -rs . /home/lvm_gfs2-share
wrong:
  unknown-disk:
    attempt: {replace: {in node2 node3: in node2}}
    show: [vgs --noheadings -o vg_name vg_gfs2]
    fails: mounted
    says: each node's LVM uses only the disks in its own devices file
    seen:
      solved: ['node2: vg_gfs2', 'Stopped: \[ node3']
    unseen:
      solved: ['node3: vg_gfs2']
