kernels: true
solutionFailed: true
differedAtFirst: true
nodes: [node1, node2, node3, node4]
faults:
  - storage-path node1 internal
  - node1# echo kept > /var/www/html/note; sync
  - repair
show:
  - multipath -ll | grep -oE '^mpath[a-z]|(active ready|failed faulty)' | sort
  - pvs --foreign --noheadings -o pv_name,vg_name | grep mpath
  - curl -sm 20 192.168.90.200/ 192.168.90.200/note | grep -E 'shared disk|kept'
