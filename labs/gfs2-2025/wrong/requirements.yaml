- says: That volume and fencing must keep working
  append: node1# pcs resource disable ha_lvm_group --wait
  fails: existing

- says: run DLM and then lvmlockd on every node
  append: node1# pcs resource ban gfs2_locking-clone node3.example.com --wait
  fails: locking

- says: A node without quorum must freeze its resources
  append: node1# pcs property set no-quorum-policy=stop
  fails: locking

- says: the shared volume group vg_gfs2
  replace:
    vg_gfs2: vg_shared
  fails: volume

- says: Add the new disk on the other nodes too
  replace:
    in node2 node3: in node2
  fails: mounted

- says: Once the lock managers run
  without: constraint order
  fails: mounted

- says: mount it on /home/lvm_gfs2-share
  replace:
    /home/lvm_gfs2-share: /mnt
  fails: mounted
