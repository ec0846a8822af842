kernels: true
nodes: [node1, node2, node3, node4]
faults:
  - node2# echo before > /gfs2-share/note; sync
  - exam frozen
show:
  - dlm_tool ls | grep -E '^(name|members)' | sort
  - grep -rs . /gfs2-share | sort
wrong:
  two-journals:
    show: [findmnt -no FSTYPE /gfs2-share]
    fails: mounted
    says: a node that finds none can't mount
    seen:
      solved: ['node1: gfs2$', 'node3: gfs2$', 'Stopped: \[ node2']
    unseen:
      solved: ['node2: gfs2$']
